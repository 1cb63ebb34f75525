// Runs of the full simulator with the faults that a scenario allows.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "explore/fault_targets.h"
#include "explore/monitored_run.h"

namespace lockstep {

/// One run. Faults begin once every client is connected, as the `untimed` assumption says, and they all end.
class FaultInjector {
 public:
  FaultInjector(scenario::Scenario scenario, uint64_t seed) : bits_(seed), run_(seeded(std::move(scenario), seed)) {
    const auto is_connecting = [&](const sim::Process& process) {
      return sim::has_redis(run_.world()) ? process.incarnation == 0 : process.library.session == 0;
    };
    const auto& processes = run_.world().processes;
    while (std::any_of(processes.begin(), processes.end(), is_connecting) && run_.step(sim::kNever)) continue;
    for (const scenario::AllowedFault& fault : run_.world().scenario->faults) {
      left_.insert(left_.end(), static_cast<size_t>(fault.at_most), fault);
    }
  }

  MonitoredRun& run() { return run_; }
  size_t faults_left() const { return left_.size(); }

  /// Runs until a line is next, and returns its client. nullopt: no line is due for a long time.
  std::optional<uint32_t> run_to_line() {
    const TimeUs limit_us = run_.world().now_us + kLongFault;
    while (const std::optional<sim::Choice> next = run_.next_choice(limit_us)) {
      if (next->mover == sim::Mover::kLine) return next->index;
      run_.apply(*next);
    }
    return std::nullopt;
  }

  /// Injects one of the remaining faults now. `client` is its target, unless the fault names one.
  void inject(size_t fault, uint32_t client, TimeUs duration_us = kLongFault) {
    using scenario::Action;
    const scenario::Scenario& scenario = *run_.world().scenario;
    scenario::Intervention what{left_[fault].action, left_[fault].target, left_[fault].argument};
    left_.erase(left_.begin() + static_cast<std::ptrdiff_t>(fault));
    if (what.target.empty()) {
      what.target = what.action == Action::kPromote ? scenario.servers.back().id : scenario.clients[client].id;
      if (what.action == Action::kHold) what.target += ">" + scenario.resource.id;
      if (what.action == Action::kCut && explore::has_ensemble(scenario)) what.action = Action::kPartition;
      if (what.action == Action::kCut) what.target += "-" + scenario.servers.front().id;
    }
    run_.apply({.intervention = what});
    const auto end = [&](Action action, const std::string& target) {
      ends_.insert({run_.world().now_us + duration_us, {action, target, {}}});
    };
    if (what.action == Action::kPause) end(Action::kResume, what.target);
    if (what.action == Action::kHang) end(Action::kFree, what.target);
    if (what.action == Action::kCut) end(Action::kHeal, what.target);
    if (what.action == Action::kHold) end(Action::kLetGo, what.target);
    if (what.action == Action::kPartition) end(Action::kHeal, "all");
  }

  /// Ends the injected faults just after the client notices that it is disconnected. False if it never does.
  bool end_after_disconnect(uint32_t client, TimeUs delay_us) {
    if (ends_.empty() || sim::has_redis(run_.world())) return false;
    while (run_.world().processes[client].library.state == sim::LibraryState::kConnected) {
      if (!run_.step(ends_.begin()->first)) return false;
    }
    for (const auto& end : std::exchange(ends_, {})) ends_.emplace(run_.world().now_us + delay_us, end.second);
    return true;
  }

  /// Injects the remaining faults at random times and for random durations, and runs to the end.
  const MonitoredRun& finish(uint64_t seed) {
    bits_.seed(seed);
    while (!left_.empty()) {
      const size_t line = run_.lines() + bits_() % 10;
      const TimeUs limit_us = run_.world().now_us + below(12 * kSecond);
      while (run_.lines() < line && advance(limit_us)) continue;
      for (uint64_t steps = bits_() % 8; steps > 0; --steps) advance(limit_us);
      const size_t fault = bits_() % left_.size();
      const auto client = static_cast<uint32_t>(bits_() % run_.world().processes.size());
      inject(fault, client, below(bits_() % 4 == 0 ? 40 * kSecond : 12 * kSecond));
    }
    while (!ends_.empty()) advance(sim::kNever);
    run_.finish();
    return run_;
  }

 private:
  static constexpr TimeUs kLongFault = 25 * kSecond;  // longer than the generated sessions and leases

  static scenario::Scenario seeded(scenario::Scenario scenario, uint64_t seed) {
    const auto needs_guids = [](const scenario::ClientSpec& client) { return explore::needs_guids(client.options); };
    // The `fixed_guids` assumption.
    if (std::none_of(scenario.clients.begin(), scenario.clients.end(), needs_guids)) scenario.seed = seed;
    return scenario;
  }

  TimeUs below(TimeUs bound) { return static_cast<TimeUs>(bits_() % static_cast<uint64_t>(bound)); }

  bool advance(TimeUs limit_us) {
    if (ends_.empty() || ends_.begin()->first > limit_us) return run_.step(limit_us);
    if (run_.step(ends_.begin()->first)) return true;
    run_.apply({.intervention = ends_.begin()->second, .at_us = ends_.begin()->first});
    ends_.erase(ends_.begin());
    return true;
  }

  std::mt19937_64 bits_;
  MonitoredRun run_;
  std::vector<scenario::AllowedFault> left_;
  std::multimap<TimeUs, scenario::Intervention> ends_;
};

/// Passes `check` the runs with each allowed fault just before and just after each line of a run without faults, and
/// then `random_runs` runs with faults at random times. A fault that disconnects its client also runs in a brief form.
template <class Check>
void for_each_timed_run(const scenario::Scenario& scenario, uint64_t random_runs, Check check) {
  constexpr size_t kLinesMax = 40;  // A client that polls never runs out of lines.
  FaultInjector base(scenario, 1);
  uint64_t seed = 0;
  const auto inject_each_fault = [&](uint32_t client) {
    for (size_t fault = 0; fault < base.faults_left(); ++fault) {
      FaultInjector branch = base;
      branch.inject(fault, client);
      FaultInjector brief = branch;
      check(branch.finish(++seed));
      if (brief.end_after_disconnect(client, 300 * kMillisecond)) check(brief.finish(seed));
    }
  };
  while (base.run().lines() < kLinesMax) {
    const std::optional<uint32_t> client = base.run_to_line();
    if (!client) break;
    inject_each_fault(*client);
    base.run().step(sim::kNever);
    inject_each_fault(*client);
  }
  for (uint64_t run = 1; run <= random_runs; ++run) check(FaultInjector(scenario, run).finish(run));
}

}  // namespace lockstep
