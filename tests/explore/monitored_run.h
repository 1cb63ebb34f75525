// A run of the full simulator that checks the explorer's properties without using the explorer's model.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "explore/fault_targets.h"
#include "explore/numbers.h"
#include "explore/properties.h"
#include "recipes/queue.h"
#include "recipes/traits.h"
#include "scenario/locks.h"
#include "sim/effects.h"
#include "sim/world.h"

namespace lockstep {

class MonitoredRun : private sim::Observer {
 public:
  using Property = explore::Property;

  explicit MonitoredRun(const scenario::Scenario& scenario) : world_(sim::initial_world(scenario)) {
    for (size_t client = 0; client < scenario.clients.size(); ++client) {
      for (const std::string& path : scenario::locks_of(scenario, scenario.clients[client]))
        users_[path].push_back(client);
    }
  }

  const sim::World& world() const { return world_; }
  bool saw(Property property) const { return seen_.contains(property); }
  /// Interventions and executed lines, for failure messages.
  const std::string& log() const { return log_; }
  size_t lines() const { return lines_; }

  void apply(const sim::Choice& choice) {
    if (choice.intervention && choice.intervention->action != scenario::Action::kRelease) had_fault_ = true;
    sim::apply(world_, choice, this);
    for (const sim::Task& task : world_.tasks->tasks) note(task.effects > 1, Property::kBilledOnce);
    for (const sim::Process& process : world_.processes) {
      const bool threw = recipes::call_site(process.recipe) == recipes::CallSite::kOtherThread;
      note(!had_fault_ && (threw || recipes::belief(process.recipe) == recipes::Belief::kFailed),
           Property::kNobodyFails);
    }
    for (size_t client = 0; client < world_.processes.size(); ++client) {
      if (recipes::belief(world_.processes[client].recipe) == recipes::Belief::kHolding) holders_.insert(client);
    }
    for (const auto& lock : users_) {
      const auto count = [&](const auto& test) { return std::count_if(lock.second.begin(), lock.second.end(), test); };
      note(count([&](size_t client) { return holders_.contains(client); }) > 1, Property::kLockChangesHands);
      note(count([&](size_t client) { return recipes::dropped_out(world_.processes[client].recipe); }) > 0 &&
               count([&](size_t client) { return stands_by(world_.processes[client].recipe); }) == 0,
           Property::kSomebodyLeads);
    }
    note(has_too_many_holders() && is_settled(), Property::kOneHolder);
  }

  /// The earliest choice, if it is due before `until_us`.
  std::optional<sim::Choice> next_choice(TimeUs until_us) const {
    std::optional<sim::Choice> next;
    for (const sim::Enabled& one : sim::enabled(world_)) {
      if (one.due_us >= until_us) continue;
      until_us = one.due_us;
      next = one.choice;
    }
    return next;
  }

  bool step(TimeUs until_us) {
    const std::optional<sim::Choice> next = next_choice(until_us);
    if (next) apply(*next);
    return next.has_value();
  }

  /// Ends all transient faults, tells holders to release, and checks whether a client still waits long afterwards.
  void finish() {
    using scenario::Action;
    constexpr TimeUs kRound = 5 * kSecond;
    for (int round = 0; round < 20 && (round == 0 || has_waiter() || awaits_database()); ++round) {
      for (const scenario::Intervention& what : sim::possible_interventions(world_)) {
        const bool ends = std::set{Action::kResume, Action::kFree, Action::kHeal, Action::kLetGo}.contains(what.action);
        const bool restarts =
            what.action == Action::kRestart && explore::always_restarts(*world_.scenario, what.target);
        if (ends || restarts || is_failover(what) ||
            (what.action == Action::kRelease && round > 0 && awaits_release(what.target))) {
          if (sim::is_possible(world_, what)) apply({.intervention = what});
        }
      }
      TimeUs next_us = sim::kNever - kRound;
      for (const sim::Enabled& one : sim::enabled(world_)) next_us = std::min(next_us, one.due_us);
      while (step(next_us + kRound)) continue;
    }
    note(has_waiter(), Property::kNobodyStuck);
  }

  /// Checks whether a lock outlasts every timeout.
  void wait_for_leftovers() {
    for (int round = 0; round < 12 && is_locked(); ++round) finish();
    note(is_locked(), Property::kLockFreed);
  }

  bool has_too_many_holders() const {
    return std::any_of(users_.begin(), users_.end(), [&](const auto& lock) { return are_too_many(lock.second); });
  }

 private:
  static bool stands_by(const recipes::Recipe& recipe) {
    return recipes::is_candidate(recipe) || recipes::was_closed(recipe);
  }

  /// Whether the client has asked for the lock again since it got the write's token.
  static bool is_of_last_turn(const sim::World& now, const sim::Judged& write) {
    if (write.token < 0 || !scenario::contends(now.scenario->clients[write.client])) return false;
    const recipes::Recipe& recipe = now.processes[write.client].recipe;
    const bool has_other_token = recipes::token(recipe) >= 0 && recipes::token(recipe) != write.token;
    return std::set{recipes::Belief::kAcquiring, recipes::Belief::kWaiting}.contains(recipes::belief(recipe)) ||
           (has_other_token && !scenario::has_own_locks(*now.scenario));
  }

  /// Whether the event names the current token of a client that holds its locks.
  static bool is_of_holder(const sim::World& now, const trace::Event& event) {
    for (uint32_t client = 0; client < now.processes.size(); ++client) {
      if (now.scenario->clients[client].id != event.data.peer) continue;
      return sim::holds_its_locks(now, client) && recipes::token(now.processes[client].recipe) == event.data.token;
    }
    return false;
  }

  bool are_too_many(const std::vector<size_t>& clients) const {
    int32_t holders = 0;
    bool exclusive = false;
    for (const size_t client : clients) {
      const sim::Process& process = world_.processes[client];
      const recipes::Belief belief = recipes::belief(process.recipe);
      const bool holds =
          belief == recipes::Belief::kHolding || (recipes::works(process.recipe) && !recipes::owns_nothing(belief));
      if (!holds || !sim::app_runs(process)) continue;
      ++holders;
      exclusive = exclusive || !recipes::is_reader(recipes::node(process.recipe));
    }
    return exclusive && holders > recipes::permits_in(world_.scenario->lock_data);
  }

  void note(bool happened, Property property) {
    if (happened && seen_.insert(property).second) log_.append("<").append(explore::name_of(property)).append("> ");
  }

  bool is_failover(const scenario::Intervention& what) const {
    return what.action == scenario::Action::kPromote && explore::may_fail_over(*world_.scenario, what.target) &&
           world_.servers[world_.redis->masters.front()].process == trace::Process::kCrashed;
  }

  bool is_locked() const {
    if (sim::has_redis(world_))
      return world_.redis->nodes[world_.redis->masters.front()].redis.keys().contains(world_.scenario->lock_path);
    return std::any_of(world_.sessions.begin(), world_.sessions.end(), [&](const sim::Session& session) {
      return !sim::truth(world_).tree.ephemerals_of(session.id).empty();
    });
  }

  bool awaits_release(const std::string& id) const {
    for (size_t client = 0; client < world_.processes.size(); ++client) {
      const scenario::ClientSpec& spec = world_.scenario->clients[client];
      if (spec.id != id || recipes::belief(world_.processes[client].recipe) != recipes::Belief::kHolding) continue;
      const auto* election = std::get_if<recipes::LeaderElectionOptions>(&spec.options);
      return spec.job.until_told || (election != nullptr && election->term == recipes::Term::kUntilClosed);
    }
    return false;
  }

  bool awaits_database() const {
    return std::any_of(world_.links.begin(), world_.links.end(), [](const sim::Link& link) {
      return link.kind == sim::LinkKind::kClientResource && !link.queue.empty();
    });
  }

  bool has_waiter() const {
    return scenario::has_lock(*world_.scenario) &&
           std::any_of(world_.processes.begin(), world_.processes.end(), [](const sim::Process& process) {
             const recipes::Belief belief = recipes::belief(process.recipe);
             return belief == recipes::Belief::kWaiting || belief == recipes::Belief::kAcquiring;
           });
  }

  /// Every deliverable notification has been handled, no timer is overdue, and no watchdog is about to ask.
  bool is_settled() const {
    const std::vector<sim::Enabled> all = sim::enabled(world_);
    return std::none_of(all.begin(), all.end(), [&](const sim::Enabled& one) {
      const sim::Mover mover = one.choice.mover;
      if (mover == sim::Mover::kIo) {
        const sim::Library& library = world_.processes[one.choice.index].library;
        if (!library.socket.empty() || library.state == sim::LibraryState::kConnecting) return true;
      }
      if (mover == sim::Mover::kLine && recipes::renews_lease_next(world_.processes[one.choice.index].recipe)) {
        return true;
      }
      return mover == sim::Mover::kDeliver || mover == sim::Mover::kInput || one.due_us <= world_.now_us;
    });
  }

  bool wants(trace::EventKind kind) const override {
    using Kind = trace::EventKind;
    return kind == Kind::kWriteAccepted || kind == Kind::kIntervened || kind == Kind::kLine ||
           kind == Kind::kDeadline || kind == Kind::kDisconnected || kind == Kind::kWriteRefused ||
           kind == Kind::kResourceRead;
  }

  void on_event(const sim::World& now, trace::Event& event, const sim::Touched&, const sim::Judged& judged) override {
    if (event.kind == trace::EventKind::kLine) ++lines_;
    if (event.kind == trace::EventKind::kWriteRefused)
      note(!judged.stale && event.data.what != trace::kBelowZero && !is_of_last_turn(now, judged),
           Property::kValidWritePasses);
    if (event.kind == trace::EventKind::kResourceRead && event.data.what == "claim refused")
      note(is_of_holder(now, event), Property::kValidWritePasses);
    if (event.kind != trace::EventKind::kWriteAccepted) {
      if (lines_ < 60)
        log_ += std::to_string(now.now_us / kMillisecond) + " " + event.lane + ":" + event.data.what + "; ";
      return;
    }
    const bool follows_other =
        judged.writer_before >= 0 && static_cast<uint32_t>(judged.writer_before) != judged.client;
    const bool overtaken = sim::has_redis(now)                         ? judged.overtaken
                           : explore::tokens_have_order(*now.scenario) ? judged.token < judged.token_max_before
                                                                       : follows_other;
    note(judged.stale && overtaken, Property::kNoDoubleWrite);
    note(true, Property::kWriteAccepted);
    note(judged.stale, Property::kWriteWithoutLock);
    note(judged.under_work, Property::kWriteUnderWork);
    note(judged.repeated, Property::kWrittenOnce);
    note(judged.overwrites, Property::kNoLostChange);
  }

  sim::World world_;
  std::map<std::string, std::vector<size_t>> users_;  // of each lock
  std::set<Property> seen_;
  std::set<size_t> holders_;  // the clients that have held the lock
  std::string log_;
  size_t lines_ = 0;
  bool had_fault_ = false;
};

}  // namespace lockstep
