#include "recipes/traits.h"

#include <algorithm>
#include <type_traits>
#include <variant>

namespace lockstep::recipes {
namespace {

Traits queue_traits(const FairLockOptions& lock, std::string_view java_example) {
  return {.depends_on_guids = lock.queue_order == QueueOrder::kWholeName || lock.token == TokenSource::kUuid,
          .token = lock.token,
          .java_example = java_example};
}

/// Whether the command can create a node or change its data, which another client's data watch would report.
bool writes_data(const std::string& command) {
  const std::optional<zk::Request> request = request_of(command);
  if (!request) return false;
  return request->op == zk::Op::kCreate || request->op == zk::Op::kSetData || request->op == zk::Op::kMulti;
}

// One overload per recipe: a new recipe does not compile until it has one.
struct TraitsOf {
  Traits operator()(const FairLock::Options& lock) const {
    Traits traits = queue_traits(lock, "FairLock.java");
    traits.shares_lock = lock.access == Access::kRead;
    traits.watches_only_deletions = lock.watch != WatchTarget::kChildren && !lock.trust_head_deleted;
    return traits;
  }
  Traits operator()(const ZkLock::Options& lock) const { return queue_traits(lock, "NaiveLock.java"); }
  Traits operator()(const ReentrantMutex::Options& mutex) const {
    return {.java_example = "CuratorLock.java", .queues_behind_itself = mutex.not_reentrant && mutex.acquires > 1};
  }
  Traits operator()(const SingleNodeLock::Options& lock) const {
    return {.single_node = true, .java_example = "SingleNodeLock.java", .stores_client_id = lock.adopt_by_client_id};
  }
  Traits operator()(const MultiLock::Options&) const { return {.watches_only_deletions = true}; }
  Traits operator()(const Semaphore::Options&) const { return {.counts_permits = true}; }
  Traits operator()(const LeaderElection::Options& election) const {
    return {.elects = true,
            .holds_until_closed = election.term == Term::kUntilClosed,
            .watches_only_deletions = true,
            .java_example = "LeaderWorker.java",
            .may_drop_out = election.leave_on_disconnect || election.after_expiry == AfterExpiry::kStop};
  }
  Traits operator()(const BillingRun::Options&) const {
    return {.elects = true, .needs_tasks = true, .watches_only_deletions = true};
  }
  Traits operator()(const RedisLock::Options& lock) const {
    return {.lease = LeaseTraits{lock.ttl_us, lock.no_watchdog, lock.fixed_value}};
  }
  Traits operator()(const Redlock::Options&) const { return {.several_masters = true}; }
  Traits operator()(const ConfigWatch::Options&) const { return {.contends = false, .follows = true}; }
  Traits operator()(const ShardWorker::Options&) const { return {.contends = false, .follows = true}; }
  Traits operator()(const TaskWorker::Options&) const { return {.contends = false, .needs_tasks = true}; }
  Traits operator()(const NoLock::Options&) const { return {.contends = false}; }
  Traits operator()(const Console::Options& console) const {
    return {.contends = false,
            .is_console = true,
            .watches_only_deletions = std::none_of(console.commands.begin(), console.commands.end(), writes_data),
            .commands = console.commands};
  }
};

/// A caller with a bug runs its own code after a failed acquire.
template <class Options>
bool can_ask_again(const Options& options) {
  if constexpr (requires { options.caller; }) {
    return !std::is_same_v<Options, MultiLock::Options> && options.caller == CallerBugs();
  }
  return std::is_same_v<Options, LeaderElection::Options>;
}

}  // namespace

Traits traits_of(const RecipeOptions& options) {
  Traits traits = std::visit(TraitsOf{}, options);
  traits.asks_again = std::visit([](const auto& own) { return can_ask_again(own); }, options);
  return traits;
}

bool follows(const Recipe& recipe) {
  return std::holds_alternative<ConfigWatch>(recipe) || std::holds_alternative<ShardWorker>(recipe);
}

bool is_candidate(const Recipe& recipe) { return std::holds_alternative<LeaderElection>(recipe) && !ended(recipe); }

bool dropped_out(const Recipe& recipe) {
  const auto* election = std::get_if<LeaderElection>(&recipe);
  return election != nullptr && election->dropped_out();
}

bool was_closed(const Recipe& recipe) {
  const auto* election = std::get_if<LeaderElection>(&recipe);
  return election != nullptr && election->was_closed();
}

bool has_watchdog(const Recipe& recipe) {
  if (const auto* caller = std::get_if<BuggyCaller>(&recipe)) return caller->has_watchdog();
  const auto* lock = std::get_if<RedisLock>(&recipe);
  return lock != nullptr && lock->has_watchdog();
}

bool renews_lease_next(const Recipe& recipe) {
  if (std::holds_alternative<BuggyCaller>(recipe)) return line_id(recipe, line(recipe)) == "extend";
  return std::holds_alternative<RedisLock>(recipe) && line(recipe) == static_cast<int>(RedisLockLine::kExtend);
}

bool has_state_reductions(const Recipe& recipe) { return std::holds_alternative<FairLock>(recipe); }

void forget_what_is_shown(Recipe& recipe) {
  std::visit(
      [](auto& machine) {
        if constexpr (requires { machine.forget_what_is_shown(); }) machine.forget_what_is_shown();
      },
      recipe);
}

bool ends_unheard(Recipe& recipe) {
  auto* lock = std::get_if<FairLock>(&recipe);
  return lock != nullptr && lock->ends_unheard();
}

bool queues_again(const Recipe& recipe) {
  const auto* lock = std::get_if<FairLock>(&recipe);
  return lock != nullptr && lock->queues_again();
}

void forget_attempts(Recipe& recipe) {
  if (auto* lock = std::get_if<FairLock>(&recipe)) lock->forget_attempts();
}

}  // namespace lockstep::recipes
