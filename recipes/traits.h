// What the rest of the program needs to know about a recipe, so that it does not have to test for concrete types.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "recipes/shelf.h"

namespace lockstep::recipes {

/// The lease of a lock that is one key on one Redis master.
struct LeaseTraits {
  TimeUs ttl_us = 0;
  bool no_watchdog = false;
  bool fixed_value = false;  ///< all clients write the same value
};

struct Traits {
  bool contends = true;                 ///< competes for the lock path
  bool elects = false;                  ///< what it holds is leadership
  bool follows = false;                 ///< keeps a copy of shared data up to date
  bool counts_permits = false;          ///< the lock path's data is the number of permits
  bool single_node = false;             ///< locks with one ephemeral znode instead of a queue
  bool needs_tasks = false;             ///< works on the scenario's task table
  bool is_console = false;              ///< a person at a command line, not a program
  bool several_masters = false;         ///< needs a majority of independent Redis masters
  bool holds_until_closed = false;      ///< does not release when its job ends
  bool watches_only_deletions = false;  ///< never depends on when the list of children changed
  bool depends_on_guids = false;        ///< the GUIDs in node names affect what it does
  TokenSource token = TokenSource::kCzxid;
  std::optional<LeaseTraits> lease;
  std::span<const std::string> commands;  ///< of a console; valid as long as the options are
  std::string_view java_example;          ///< file in recipes/examples/, if there is one
  bool queues_behind_itself = false;      ///< acquires a lock that is not reentrant twice
  bool may_drop_out = false;              ///< a fault can make it leave its election for good
  bool stores_client_id = false;          ///< in a znode
  bool asks_again = false;                ///< after it has given up, another Start makes it ask for the lock again
  bool shares_lock = false;               ///< a reader of a read-write lock
};

Traits traits_of(const RecipeOptions& options);

/// Traits::follows, for a running recipe.
bool follows(const Recipe& recipe);
/// Whether it leads or stands by in a leader election.
bool is_candidate(const Recipe& recipe);
/// See LeaderElection::dropped_out.
bool dropped_out(const Recipe& recipe);
/// See LeaderElection::was_closed.
bool was_closed(const Recipe& recipe);
/// Whether a watchdog renews its lease. That is a thread of its own, so it keeps running while the application hangs:
/// it passes DeadlineId::kExtend, runs the line that renews the lease, and takes the replies from Redis.
bool has_watchdog(const Recipe& recipe);
/// Whether the next line is the watchdog's lease renewal.
bool renews_lease_next(const Recipe& recipe);

// State reductions for the explorer; see FairLock's members of the same names. Recipes without such a member stay
// unchanged and answer false.
bool has_state_reductions(const Recipe& recipe);
void forget_what_is_shown(Recipe& recipe);
bool ends_unheard(Recipe& recipe);
bool queues_again(const Recipe& recipe);
void forget_attempts(Recipe& recipe);

}  // namespace lockstep::recipes
