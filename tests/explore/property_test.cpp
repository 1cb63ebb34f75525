// Compares the explorer with the full simulator on generated scenarios: it never aborts, every counterexample replays,
// and no random run violates a property that it reports as holding.
#include <cstdlib>
#include <map>
#include <sstream>

#include "explore/applicability.h"
#include "explore/coverage.h"
#include "explore/fault_targets.h"
#include "explore/monitored_run.h"
#include "explore/random_scenario.h"
#include "explore/worlds_of.h"
#include "play/counterexample/story.h"

namespace lockstep {
namespace {

/// Injects the allowed faults around random lines of the clients and ends them after random times.
class FaultInjector {
 public:
  FaultInjector(scenario::Scenario scenario, uint64_t seed) : bits_(seed), scenario_(std::move(scenario)) {
    scenario_.seed = seed;
  }

  MonitoredRun run() {
    MonitoredRun run(scenario_);
    const auto is_connecting = [&] {
      return std::any_of(run.world().processes.begin(), run.world().processes.end(), [&](const sim::Process& process) {
        return sim::has_redis(run.world()) ? process.incarnation == 0 : process.library.session == 0;
      });
    };
    while (is_connecting() && run.step(sim::kNever)) continue;
    std::vector<scenario::AllowedFault> left = scenario_.faults;
    while (!left.empty()) {
      const size_t line = run.lines() + bits_() % 10;
      const TimeUs limit_us = run.world().now_us + below(12 * kSecond);
      while (run.lines() < line && advance(run, limit_us)) continue;
      for (uint64_t steps = bits_() % 8; steps > 0; --steps) advance(run, limit_us);
      std::swap(left[bits_() % left.size()], left.back());
      inject(run, left.back());
      left.pop_back();
    }
    while (!ends_.empty()) advance(run, sim::kNever);
    run.finish();
    return run;
  }

 private:
  TimeUs below(TimeUs bound) { return static_cast<TimeUs>(bits_() % static_cast<uint64_t>(bound)); }

  bool advance(MonitoredRun& run, TimeUs limit_us) {
    if (ends_.empty() || ends_.begin()->first > limit_us) return run.step(limit_us);
    if (run.step(ends_.begin()->first)) return true;
    run.apply({.intervention = ends_.begin()->second, .at_us = ends_.begin()->first});
    ends_.erase(ends_.begin());
    return true;
  }

  void inject(MonitoredRun& run, const scenario::AllowedFault& fault) {
    using scenario::Action;
    scenario::Intervention what{fault.action, fault.target, fault.argument};
    if (what.target.empty()) {
      what.target = scenario_.clients[bits_() % scenario_.clients.size()].id;
      if (what.action == Action::kPromote) what.target = "s2";
      if (what.action == Action::kHold) what.target += ">db";
      if (what.action == Action::kCut && explore::has_ensemble(scenario_)) what.action = Action::kPartition;
      if (what.action == Action::kCut) what.target += "-s1";
    }
    run.apply({.intervention = what});
    const TimeUs end_us = run.world().now_us + below(bits_() % 4 == 0 ? 40 * kSecond : 12 * kSecond);
    const auto end = [&](Action action, const std::string& target) { ends_.insert({end_us, {action, target, {}}}); };
    if (what.action == Action::kPause) end(Action::kResume, what.target);
    if (what.action == Action::kHang) end(Action::kFree, what.target);
    if (what.action == Action::kCut) end(Action::kHeal, what.target);
    if (what.action == Action::kHold) end(Action::kLetGo, what.target);
    if (what.action == Action::kPartition) end(Action::kHeal, "all");
  }

  std::mt19937_64 bits_;
  scenario::Scenario scenario_;
  std::multimap<TimeUs, scenario::Intervention> ends_;
};

void check_replay(const scenario::Scenario& scenario, const explore::Search& search, const explore::Finding& finding) {
  using explore::Property;
  const play::Replay replay = play::replay(scenario, finding.story);
  MonitoredRun run(replay.scenario);
  for (const sim::Choice& choice : replay.choices) run.apply(choice);
  if (finding.property == Property::kNobodyStuck) run.finish();
  const bool violated =
      run.saw(finding.property) || (finding.property == Property::kOneHolder && run.has_too_many_holders());
  INFO("counterexample for " << name_of(finding.property) << ":\n" << told(search, finding) << run.log());
  CHECK(std::vector{replay.faithful, violated} == std::vector{true, true});
}

/// Returns whether the search was complete.
bool check_against_simulator(const nlohmann::json& text, uint64_t states_max, uint64_t runs,
                             explore::Links links = explore::Links::kAtomic) {
  INFO(text.dump());
  const auto parsed = scenario::scenario_from_json(text, "generated", "");
  if (!parsed) FAIL(scenario::describe(parsed.problems().front()));
  const scenario::Scenario& scenario = parsed.value();
  if (explore::refusal_of(scenario, links)) return false;
  explore::Search search(scenario, {.worlds_max = states_max}, {.links = links});
  while (search.advance(states_max)) continue;
  std::vector<explore::Property> holding;
  for (const explore::Finding& finding : search.findings()) {
    const explore::Outcome outcome = outcome_of(finding, search.is_complete());
    CHECK((!finding.found || is_applicable(finding.property, scenario)));
    if (outcome == explore::Outcome::kBroken) check_replay(scenario, search, finding);
    if (outcome == explore::Outcome::kHolds) holding.push_back(finding.property);
  }
  for (uint64_t seed = 1; seed <= runs && !holding.empty(); ++seed) {
    const MonitoredRun run = FaultInjector(scenario, seed).run();
    INFO("random run " << seed << ": " << run.log());
    const size_t violated = std::erase_if(holding, [&](explore::Property property) { return run.saw(property); });
    CHECK(violated == 0);
  }
  return search.is_complete();
}

void check_seeds(uint64_t first, uint64_t count, uint64_t states_max, uint64_t runs) {
  uint64_t complete = 0;
  for (uint64_t seed = first; seed < first + count; ++seed) {
    CAPTURE(seed);
    const explore::Links links = seed % 11 == 1 ? explore::Links::kFull : explore::Links::kAtomic;
    if (check_against_simulator(RandomScenario(seed).generate(), states_max, runs, links)) ++complete;
  }
  CHECK(complete >= count / 3);
}

}  // namespace

TEST_CASE("generated scenarios agree with the simulator") { check_seeds(0, 56, 4000, 10); }

TEST_CASE("a Redis holder that releases during a write finishes its next round") { check_seeds(175, 1, 4000, 5); }

TEST_CASE("an observer that rejoins during a proposal applies it once") { check_seeds(559, 1, 4000, 20); }

TEST_CASE("every fault-sensitive option agrees with the simulator under each kind of fault", "[slow]") {
  const auto clients = nlohmann::json::parse(R"([{}, {"forgets_watches": true},
      {"profile": "java", "local_expiry": true, "options": {"after_expiry": "requeue", "old_session": "adopt_node"}},
      {"options": {"lost_create_reply": "create_again"}}, {"options": {"lost_delete_reply": "take_for_done"}},
      {"profile": "java", "options": {"lost_create_reply": "create_again"}},
      {"options": {"after_reconnect": "believe"}}, {"options": {"ignore_session_events": true}},
      {"options": {"after_expiry": "requeue", "old_session": "repeat_create"}},
      {"options": {"acquire_timeout_ms": 3000, "unanswered_create": "forget"}},
      {"options": {"acquire_timeout_ms": 3000, "leave_node_on_timeout": true}},
      {"options": {"token": "clock"}}, {"options": {"block_in_callback": true}},
      {"options": {"forget_early_events": true}},
      {"recipe": "single_node_lock", "options": {"retry_delete_blindly": true}},
      {"recipe": "reentrant_mutex", "options": {"count_after_loss": "keep"}},
      {"recipe": "leader_election", "options": {"when_suspended": "carry_on"}},
      {"recipe": "leader_election", "options": {"stop_ms": 3000}},
      {"recipe": "billing_run", "options": {"bill_unasked": true}}, {"recipe": "billing_run"},
      {"recipe": "task_worker"}])");
  for (nlohmann::json client : clients) {
    for (const std::string fault :
         {"pause", "hang", "expire", "cut", "hold A>s1", "hold s1>A", "pause s1", "crash s2", "crash s3"}) {
      nlohmann::json text = {{"servers", {"s1"}}, {"faults", {{fault, 1}}}, {"resource", {{"tasks", {"t"}}}}};
      if (fault.starts_with("crash")) text["servers"] = {"s1", "s2", "s3"};
      client["job"] = {{"work_ms", 20}, {"writes", {1}}};
      for (const char* id : {"A", "B"}) {
        client["id"] = id;
        text["clients"].push_back(client);
      }
      check_against_simulator(text, 20'000, 60);
    }
  }
}

// LOCKSTEP_EXPLORE_SEEDS="FIRST COUNT STATES RUNS" overrides the defaults, from the left.
TEST_CASE("many generated scenarios agree with the simulator", "[slow]") {
  uint64_t first = 0;
  uint64_t count = 560;
  uint64_t states_max = 4000;
  uint64_t runs = 20;
  if (const char* chosen = std::getenv("LOCKSTEP_EXPLORE_SEEDS"))
    std::istringstream(chosen) >> first >> count >> states_max >> runs;
  check_seeds(first, count, states_max, runs);
}

}  // namespace lockstep
