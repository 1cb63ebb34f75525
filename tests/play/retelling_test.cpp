// A run told again by a script has the same story, whoever made it: the scheduler, somebody who interfered, the explorer.
#include "play/retelling.h"

#include <random>
#include <sstream>

#include "explore/worlds_of.h"
#include "play/counterexample/story.h"
#include "play/run.h"
#include "support/catch.h"
#include "support/scenario_file.h"
#include "trace/formats/text.h"

using namespace lockstep;
using explore::Property;
using nlohmann::json;

namespace {

std::string told(const trace::Trace& trace) {
  std::ostringstream text;
  for (int64_t i = 0; i < trace.size(); ++i) {
    if (trace::is_mark(trace.kind_at(i)) || trace.kind_at(i) == trace::EventKind::kLine)
      text << trace::time_text(trace.time_at(i)) << " " << sentence(trace.event(i), trace::Language::kEn) << "\n";
  }
  return text.str();
}

void check_retold(const trace::Trace& story) {
  INFO(told(story));
  const auto scenario = play::retold(story);
  if (!scenario) FAIL(scenario::describe(scenario.problems().front()));
  INFO(scenario::scenario_to_json(scenario.value())["steps"].dump(1));
  const trace::Trace run = play::play_to_end(scenario.value());
  INFO(told(run));
  CHECK(play::tells(run, story));
}

/// So many interventions, each at a random moment of what came of the ones before.
trace::Trace interfered_with(const scenario::Scenario& scenario, int times, std::mt19937_64& bits) {
  play::Run run(scenario);
  run.simulate_to_end();
  for (int i = 0; i < times; ++i) {
    run.seek(static_cast<int64_t>(bits() % static_cast<uint64_t>(run.trace().size())));
    const std::vector<std::string> possible = run.possible();
    const std::string what = possible[bits() % possible.size()];
    const TimeUs later = static_cast<TimeUs>(bits() % 1000);  // somebody clicks between two events
    REQUIRE_FALSE(run.intervene(what, run.snapshot().time_us + later));
    run.simulate_to_end();
  }
  trace::Trace played(run.trace());
  return played;
}

struct Found {
  const char* what;
  int clients;
  json faults;
  const char* rule;
  json options;
  Property broken;
  const char* recipe = "fair_lock";
};

}  // namespace

TEST_CASE("what the explorer has found is told again by a script") {
  constexpr const char* kFenced = "greater_or_equal";
  const Found stories[] = {
      {"a write after a pause", 2, {{"pause", 1}}, "none", json::object(), Property::kNoDoubleWrite},
      {"the check in the client", 2, {{"pause", 1}}, "none", {{"check_in_client", true}}, Property::kNoDoubleWrite},
      {"a token without order", 2, {{"pause", 1}}, kFenced, {{"token", "uuid"}}, Property::kNoDoubleWrite},
      {"a vanished predecessor taken for the lock",
       3,
       {{"expire", 1}},
       kFenced,
       {{"vanished_predecessor", "take_for_lock"}},
       Property::kOneHolder},
      {"a vanished predecessor waited for",
       2,
       {{"pause", 1}},
       kFenced,
       {{"vanished_predecessor", "ignore"}},
       Property::kNobodyStuck},
      {"a wake-up taken for the lock", 3, {{"expire", 1}}, kFenced, {{"believe_wake_up", true}}, Property::kOneHolder},
      {"a lost wake-up", 2, {{"pause", 1}}, kFenced, {{"forget_early_events", true}}, Property::kNobodyStuck},
      {"the smallest node deleted", 3, {{"cancel", 1}}, kFenced, {{"released_node", "smallest"}}, Property::kOneHolder},
      {"nothing looked at after a reconnect",
       2,
       {{"cut", 1}},
       kFenced,
       {{"after_reconnect", "believe"}},
       Property::kOneHolder},
      {"a create done again",
       2,
       {{"cut zk1>A", 1}},
       kFenced,
       {{"lost_create_reply", "create_again"}},
       Property::kNobodyStuck},
      {"session events ignored", 2, {{"pause", 1}}, kFenced, {{"ignore_session_events", true}}, Property::kOneHolder},
      {"work left running",
       2,
       {{"release", 1}},
       kFenced,
       {{"old_work", "leave_running"}, {"stop_ms", 3000}},
       Property::kOneHolder,
       "leader_election"},
      {"a leader who works on without a connection",
       2,
       {{"cut", 1}},
       kFenced,
       {{"when_suspended", "carry_on"}},
       Property::kOneHolder,
       "leader_election"},
  };
  for (const Found& found : stories) {
    INFO(found.what);
    const scenario::Scenario scenario = alike(found.clients, found.faults, found.rule, found.options, found.recipe);
    explore::Search search(scenario);
    while (search.advance(1'000'000)) continue;
    const explore::Finding finding = finding_of(search, found.broken);
    REQUIRE(finding.found);
    check_retold(play::tell(scenario, finding.story));
  }
}

TEST_CASE("whoever interferes, and whenever: the run is told again by a script", "[slow]") {
  std::mt19937_64 bits(7);
  for (const char* file : {"overlap", "herd"}) {
    const scenario::Scenario scenario = kept_scenario("measured", file);
    for (int i = 0; i < 10; ++i) {
      CAPTURE(file, i);
      check_retold(interfered_with(scenario, 1 + i % 3, bits));
    }
  }
  const scenario::Scenario three = alike(3, json::object(), "none");
  for (int i = 0; i < 40; ++i) {
    CAPTURE(i);
    check_retold(interfered_with(three, 1 + i % 4, bits));
  }
}

TEST_CASE("another ledger is another story") {
  const scenario::Scenario two = alike(2, json::object(), "none");
  scenario::Scenario other = two;
  other.clients[1].job.writes = {1, 2};
  const trace::Trace story = play::play_to_end(two);
  CHECK(play::tells(play::play_to_end(two), story));
  CHECK_FALSE(play::tells(play::play_to_end(other), story));
}

TEST_CASE("a script with exact delays repeats every event at its original time") {
  const int64_t paused_at = GENERATE(range(0, 30));
  CAPTURE(paused_at);
  const TimeUs length = GENERATE(317 * kMillisecond, 17'700 * kMillisecond);
  const json source = json::parse(R"({"clients": [{"id": "A"}, {"id": "B", "start_ms": 300}]})");
  play::Run run(scenario::scenario_from_json(source, "two.json", "").value());
  run.simulate_to_end();
  run.seek(paused_at);
  const TimeUs resumed_us = run.snapshot().time_us + length;
  REQUIRE_FALSE(run.intervene("pause A"));
  run.simulate_to_end();
  run.seek_time(resumed_us);
  REQUIRE_FALSE(run.intervene("resume A", resumed_us));
  run.simulate_to_end();
  const auto script = play::retold(run.trace(), play::Delays::kExact);
  REQUIRE(script);
  const trace::Trace replay = play::play_to_end(script.value());
  REQUIRE(replay.size() == run.trace().size());
  for (int64_t i = 0; i < replay.size(); ++i) {
    REQUIRE(replay.kind_at(i) == run.trace().kind_at(i));
    REQUIRE(std::abs(replay.time_at(i) - run.trace().time_at(i)) <= 2);  // one microsecond per step
  }
}
