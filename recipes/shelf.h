// The shelf: every recipe that a scenario can name. A new recipe is one more class in the list `Shelf`; whatever
// plays recipes speaks to them through the functions below.
//
// A recipe is a described, regular class with
//   Options    a described struct whose members are what a scenario may choose; times end in `_us`, and an
//              enumeration has its words (words_of). Defaults are the right way.
//   kName      as scenarios call it
//   Recipe(Setting, Options)
// and the members that the functions below call.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "recipes/billing_run.h"
#include "recipes/buggy_caller.h"
#include "recipes/config_watch.h"
#include "recipes/console.h"
#include "recipes/fair_lock.h"
#include "recipes/leader_election.h"
#include "recipes/multi_lock.h"
#include "recipes/no_lock.h"
#include "recipes/redis_lock.h"
#include "recipes/redlock.h"
#include "recipes/reentrant_mutex.h"
#include "recipes/semaphore.h"
#include "recipes/shard_worker.h"
#include "recipes/single_node_lock.h"
#include "recipes/task_worker.h"
#include "recipes/zk_lock.h"

namespace lockstep::recipes {

template <class... Recipes>
struct ShelfOf {
  using Recipe = std::variant<Recipes..., BuggyCaller>;  // a lock with CallerBugs runs inside the last
  using Options = std::variant<typename Recipes::Options...>;  // in the same order
  static constexpr std::string_view kNames[] = {Recipes::kName...};
};

using Shelf = ShelfOf<FairLock, ReentrantMutex, LeaderElection, ZkLock, Semaphore, ConfigWatch, ShardWorker, RedisLock,
                      Redlock, TaskWorker, BillingRun, NoLock, Console, SingleNodeLock, MultiLock>;

using Recipe = Shelf::Recipe;
/// The choice of a recipe, and its options.
using RecipeOptions = Shelf::Options;

/// The recipe with these options, ready to start.
Recipe make_recipe(const RecipeOptions& options, Setting setting);
/// The recipe of this name with everything at its default; nullopt if the shelf has none.
std::optional<RecipeOptions> recipe_named(std::string_view name);
inline std::string_view name_of(const RecipeOptions& options) { return Shelf::kNames[options.index()]; }
/// Whether it locks with Redis; else with ZooKeeper.
bool speaks_redis(const RecipeOptions& options);

void handle(Recipe& recipe, const Input& input, TimeUs now, Outputs& out);
bool ready(const Recipe& recipe);
/// Whether it takes inputs at all: not if it waits where they would be told.
bool listens(const Recipe& recipe);
/// What is read of a reply beside its error: at a command line all that it holds, elsewhere nothing.
std::string read_of(const Recipe& recipe, const zk::Reply& reply);
bool ended(const Recipe& recipe);
/// The number of the current line in its listing; 0: not in the listing (not begun, or ended).
int line(const Recipe& recipe);
Belief belief(const Recipe& recipe);
int64_t token(const Recipe& recipe);
const std::string& node(const Recipe& recipe);
const std::string& waits_for(const Recipe& recipe);
/// Whether its job runs now, whatever it believes about the lock.
bool works(const Recipe& recipe);
int32_t rounds_done(const Recipe& recipe);
/// How often it has acquired a reentrant lock without releasing it; 0 in other recipes.
int32_t hold_count(const Recipe& recipe);
/// How many of its locks a multi-lock thinks it holds; 0 in other recipes.
int32_t locks_held(const Recipe& recipe);
CallSite call_site(const Recipe& recipe);
Listing listing(const Recipe& recipe);
/// The line with this id ("write"); 0 if the listing has none.
int line_named(const Recipe& recipe, std::string_view id);
/// The id of a line; empty if there is no such line. Stable for all options of a recipe.
std::string_view line_id(const Recipe& recipe, int number);

}  // namespace lockstep::recipes
