// Compares the explorer with the full simulator on generated scenarios: it never aborts, what it finds replays, and
// neither full links nor a timed run shows what it reports as holding or as never happening.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <memory>
#include <sstream>
#include <vector>

#include "explore/applicability.h"
#include "explore/coverage.h"
#include "explore/random_scenario.h"
#include "explore/timed_runs.h"
#include "explore/worlds_of.h"
#include "play/counterexample/story.h"

namespace lockstep {
namespace {

/// What was compared, so that a test cannot pass by comparing nothing.
struct Compared {
  uint64_t complete = 0;  // searches with atomic links
  uint64_t with_full_links = 0;
  uint64_t replays = 0;
  uint64_t unconfirmed = 0;  // replays that the verdict marks as such
  uint64_t timed_runs = 0;
  std::map<explore::Property, uint64_t> runs_showing;  // of the timed runs
};

/// An untimed search can find an order that no timing gives.
uint64_t unconfirmed_limit(const Compared& compared) { return compared.replays / 200; }

void check_replay(const scenario::Scenario& scenario, const explore::Search& search, const explore::Finding& finding,
                  Compared& compared) {
  using explore::Property;
  const play::Replay replay = play::replay(scenario, finding.story);
  MonitoredRun run(replay.scenario);
  for (const sim::Choice& choice : replay.choices) run.apply(choice);
  if (finding.property == Property::kNobodyStuck) run.finish();
  if (finding.property == Property::kLockFreed) run.wait_for_leftovers();
  const bool seen =
      run.saw(finding.property) || (finding.property == Property::kOneHolder && run.has_too_many_holders());
  INFO("the example of " << name_of(finding.property) << ":\n" << told(search, finding) << run.log());
  ++compared.replays;
  if (replay.faithful) {
    CHECK(seen);
  } else {
    ++compared.unconfirmed;
    WARN("unconfirmed: " << name_of(finding.property) << "\n" << told(search, finding) << run.log());
  }
}

/// Searches, and replays each example that a user would be given.
std::unique_ptr<explore::Search> search_and_replay(const scenario::Scenario& scenario, explore::Links links,
                                                   uint64_t states_max, Compared& compared) {
  auto search = std::make_unique<explore::Search>(scenario, explore::Limits{.worlds_max = states_max},
                                                  explore::Shortcuts{.links = links});
  while (search->advance(states_max)) continue;
  for (const explore::Finding& finding : play::playable_findings(*search, scenario)) {
    if (!finding.found) continue;
    CHECK(is_applicable(finding.property, scenario));
    check_replay(scenario, *search, finding, compared);
  }
  return search;
}

/// The properties of which a complete search has found no example.
std::vector<explore::Property> ruled_out_by(const explore::Search& search) {
  std::vector<explore::Property> properties;
  for (const explore::Finding& finding : search.findings()) {
    if (!finding.found && search.is_complete()) properties.push_back(finding.property);
  }
  // This one is listed only if it fails.
  if (search.is_complete() && !search.has_found(explore::Property::kValidWritePasses))
    properties.push_back(explore::Property::kValidWritePasses);
  return properties;
}

void check_finds_no_more(const explore::Search& search, const explore::Search& other, const char* links) {
  const std::vector<explore::Property> ruled_out = ruled_out_by(other);
  for (const explore::Finding& finding : search.findings()) {
    if (!finding.found || std::count(ruled_out.begin(), ruled_out.end(), finding.property) == 0) continue;
    FAIL_CHECK("only " << links << " links find " << name_of(finding.property) << ":\n" << told(search, finding));
  }
}

void check_against_simulator(const nlohmann::json& text, uint64_t states_max, uint64_t runs, Compared& compared) {
  using explore::Links;
  INFO(text.dump());
  const auto parsed = scenario::scenario_from_json(text, "generated", "");
  if (!parsed) FAIL(scenario::describe(parsed.problems().front()));
  const scenario::Scenario& scenario = parsed.value();
  if (explore::refusal_of(scenario)) return;
  const auto atomic = search_and_replay(scenario, Links::kAtomic, states_max, compared);
  if (!atomic->is_complete()) return;
  ++compared.complete;
  if (!explore::refusal_of(scenario, Links::kFull)) {
    const auto full = search_and_replay(scenario, Links::kFull, states_max, compared);
    check_finds_no_more(*full, *atomic, "full");
    check_finds_no_more(*atomic, *full, "atomic");
    if (full->is_complete()) ++compared.with_full_links;
  }
  std::vector<explore::Property> ruled_out = ruled_out_by(*atomic);
  for_each_timed_run(scenario, runs, [&](const MonitoredRun& run) {
    ++compared.timed_runs;
    for (const explore::PropertyRow& row : explore::kProperties)
      compared.runs_showing[row.property] += run.saw(row.property) ? 1 : 0;
    std::erase_if(ruled_out, [&](explore::Property property) {
      if (run.saw(property)) FAIL_CHECK("only a timed run finds " << name_of(property) << ":\n" << run.log());
      return run.saw(property);
    });
  });
}

Compared check_seeds(uint64_t first, uint64_t count, uint64_t states_max, uint64_t runs) {
  Compared compared;
  for (uint64_t seed = first; seed < first + count; ++seed) {
    CAPTURE(seed);
    check_against_simulator(RandomScenario(seed).generate(), states_max, runs, compared);
  }
  CHECK(3 * compared.complete >= count);
  CHECK(8 * compared.with_full_links >= count);
  CHECK(compared.replays >= count);
  CHECK(compared.unconfirmed <= unconfirmed_limit(compared));
  CHECK(compared.timed_runs >= 10 * count);
  return compared;
}

/// Two such clients that each write once, and one fault.
nlohmann::json two_clients(nlohmann::json client, const std::string& fault) {
  nlohmann::json text = {{"servers", {"s1"}}, {"faults", {{fault, 1}}}, {"resource", {{"tasks", {"t"}}}}};
  if (fault.starts_with("crash")) text["servers"] = {"s1", "s2", "s3"};
  client["job"] = {{"work_ms", 20}, {"writes", {1}}};
  for (const char* id : {"A", "B"}) {
    client["id"] = id;
    text["clients"].push_back(client);
  }
  return text;
}

}  // namespace

TEST_CASE("a counterexample with full links replays with them even if no message arrives in it") {
  Compared compared;
  check_against_simulator(two_clients({{"options", {{"lost_create_reply", "create_again"}}}}, "cut"), 20'000, 1,
                          compared);
  CHECK(compared.with_full_links == 1);
  CHECK(compared.unconfirmed == 0);
}

TEST_CASE("a leader that carries on is a second holder only while it cannot reconnect") {
  const nlohmann::json leader = {{"recipe", "leader_election"}, {"options", {{"when_suspended", "carry_on"}}}};
  for (const std::string fault : {"cut", "pause s1"}) {
    const auto scenario = scenario::scenario_from_json(two_clients(leader, fault), "test", "");
    REQUIRE(scenario);
    for (const explore::Links links : {explore::Links::kAtomic, explore::Links::kFull}) {
      CAPTURE(fault, links);
      explore::Search search(scenario.value(), {}, {.links = links});
      finish(search);
      CHECK(finding_of(search, explore::Property::kOneHolder).found == (fault == "cut"));
    }
  }
}

TEST_CASE("generated scenarios agree with the simulator") { check_seeds(0, 56, 4000, 10); }

TEST_CASE("timed runs show every kind of harm, and the explorer rules none of them out") {
  // What each must show, both clients, the fault, and other members of the scenario.
  const auto cases = nlohmann::json::parse(R"([
      ["nobody_stuck", {"options": {"lost_delete_reply": "take_for_done"}, "session_timeout_ms": 12000}, "cut",
       {"/servers": ["s1", "s2", "s3"], "/clients/0/server": "s2", "/clients/1/start_ms": 20}],
      ["no_double_write", {}, "pause", {"/servers": ["s1", "s2", "s3"]}],
      ["write_under_work", {}, "pause", {"/clients/1/job/work_ms": 30000}],
      ["nobody_stuck", {"options": {"retry_for_ms": 100}}, "cut", {}],
      ["written_once", {"recipe": "semaphore", "options": {"rounds": 2}}, "hold db>A",
       {"/lock_data": "1", "/clients/0/job/resend_ms": 800, "/clients/1/options/rounds": 1}],
      ["nobody_stuck", {"recipe": "multi_lock"}, "cut", {"/clients/1/options/locks": ["/locks/sku-2", "/locks/sku-1"]}],
      ["no_double_write", {"recipe": "multi_lock"}, "pause", {}],
      ["no_double_write", {"recipe": "multi_lock"}, "pause", {"/clients/1/options/locks": ["/locks/sku-2"]}],
    ["write_without_lock", {"recipe": "multi_lock"}, "pause",
     {"/clients/1/options/locks": ["/locks/sku-2"], "/resource/rule": "greater_or_equal"}],
    ["nobody_fails", {"options": {"release_from_other_thread": true, "acquire_timeout_ms": 2000}}, "pause", {}],
    ["nobody_stuck", {"options": {"lost_delete_reply": "take_for_done"}, "session_timeout_ms": 40000}, "crash s1",
     {"/servers": ["s1"], "/faults/restart s1": 1}],
    ["lock_changes_hands", {}, "crash s1", {"/servers": ["s1"], "/faults/restart s1": 1}],
    ["write_without_lock", {"profile": "java", "options": {"ignore_session_events": true}}, "cut s1>A",
     {"/clients/0/job/work_ms": 24000, "/tick_ms": 400}],
    ["nobody_stuck", {"recipe": "redis_lock", "options": {"separate_expire": true}}, "crash", {"/servers": ["s1"]}],
    ["no_lost_change", {}, "pause",
       {"/clients/0/lock_path": "/x", "/clients/0/job": {"changes": [1]}, "/clients/1/job": {"changes": [1]}}],
      ["one_holder", {"options": {"ignore_session_events": true}}, "expire",
       {"/clients/0/job/until_told": true, "/clients/1/job/until_told": true}],
      ["nobody_fails", {"options": {"ignore_failed_acquire": true, "try_once": true}}, "release", {}],
      ["no_valid_write_rejected", {}, "pause", {"/clients/0/job/writes": [1, 2], "/resource/rule": "greater"}],
      ["billed_once", {"recipe": "billing_run", "options": {"bill_unasked": true}}, "pause", {}],
      ["somebody_leads", {"recipe": "leader_election", "options": {"leave_on_disconnect": true}}, "cut",
       {"/clients/0/options/term": "while_working"}]])");
  Compared compared;
  for (const nlohmann::json& one : cases) {
    INFO(one.dump());
    nlohmann::json text = two_clients(one[1], one[2]);
    for (const auto& change : one[3].items()) text[nlohmann::json::json_pointer(change.key())] = change.value();
    auto before = compared.runs_showing;
    check_against_simulator(text, 20'000, 10, compared);
    for (const explore::PropertyRow& row : explore::kProperties) {
      if (one[0] == std::string(row.name)) CHECK(compared.runs_showing[row.property] > before[row.property]);
    }
  }
  CHECK(compared.unconfirmed == 0);
  for (const explore::PropertyRow& row : explore::kProperties) {
    CAPTURE(row.name);
    if (row.property != explore::Property::kLockFreed)
      CHECK(compared.runs_showing[row.property] > 0);  // Replays check that one.
  }
}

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
      {"recipe": "reentrant_mutex", "options": {"release_before_commit": true}},
      {"recipe": "reentrant_mutex", "options": {"ignore_failed_acquire": true, "acquire_timeout_ms": 3000}},
      {"recipe": "reentrant_mutex", "options": {"not_reentrant": true, "acquire_timeout_ms": 3000}},
      {"recipe": "leader_election", "options": {"when_suspended": "carry_on"}},
      {"recipe": "leader_election", "options": {"stop_ms": 3000}},
      {"recipe": "billing_run", "options": {"bill_unasked": true}}, {"recipe": "billing_run"},
      {"recipe": "multi_lock"}, {"options": {"retry_for_ms": 3000}}, {"options": {"release_before_commit": true}},
      {"recipe": "leader_election", "options": {"leave_on_disconnect": true}},
      {"recipe": "task_worker"}])");
  Compared compared;
  for (const nlohmann::json& client : clients) {
    for (const std::string fault :
         {"pause", "hang", "expire", "cut", "hold A>s1", "hold s1>A", "pause s1", "crash s2", "crash s3"}) {
      check_against_simulator(two_clients(client, fault), 20'000, 60, compared);
    }
  }
  CHECK(compared.complete >= 8 * clients.size());
  CHECK(compared.unconfirmed <= unconfirmed_limit(compared));
}

// LOCKSTEP_EXPLORE_SEEDS="FIRST COUNT STATES RUNS" overrides the defaults, from the left.
TEST_CASE("many generated scenarios agree with the simulator", "[slow]") {
  uint64_t first = 0;
  uint64_t count = 280;
  uint64_t states_max = 4000;
  uint64_t runs = 10;
  if (const char* chosen = std::getenv("LOCKSTEP_EXPLORE_SEEDS"))
    std::istringstream(chosen) >> first >> count >> states_max >> runs;
  const Compared compared = check_seeds(first, count, states_max, runs);
  WARN(count << " scenarios, " << compared.complete << " searched completely, " << compared.with_full_links
             << " with full links too; " << compared.replays << " replays, " << compared.unconfirmed << " unconfirmed; "
             << compared.timed_runs << " timed runs");
}

}  // namespace lockstep
