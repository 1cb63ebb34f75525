// Faults that last a set time. See "Steps and conditions" in docs/file-formats.md.
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "play/fault_script.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "support/catch.h"
#include "trace/quorum.h"

namespace lockstep::timed_faults_test {
namespace {

using Faults = std::vector<std::pair<std::string, TimeUs>>;

scenario::Result<scenario::Scenario> with_steps(const std::string& steps) {
  const std::string clients = R"("clients": [{"id": "A", "job": {"work_ms": 20000}}, {"id": "B", "start_ms": 100}])";
  return scenario::scenario_from_json(nlohmann::json::parse("{" + clients + R"(, "steps": [)" + steps + "]}"), "", "");
}

/// With their times in milliseconds.
Faults faults_in(const trace::Trace& run) {
  Faults faults;
  for (int64_t index = 0; index < run.size(); ++index) {
    if (run.kind_at(index) == trace::EventKind::kIntervened)
      faults.emplace_back(run.event(index).data.what, run.time_at(index) / kMillisecond);
  }
  return faults;
}

Faults faults_of(const std::string& steps) { return faults_in(play::play_to_end(with_steps(steps).value())); }

}  // namespace

TEST_CASE("a timed fault ends by itself, and the next step does not wait for that") {
  CHECK(faults_of(R"({"after_ms": 1000, "do": ["pause A"], "for_ms": 3000},
                     {"after_ms": 500, "do": ["partition B"], "for_ms": 1000})") ==
        Faults{{"pause A", 1000}, {"partition B", 1500}, {"heal B-zk1", 2500}, {"resume A", 4000}});
}

TEST_CASE("a step without actions takes its whole delay") {
  CHECK(faults_of(R"({"after_ms": 1500, "do": []}, {"after_ms": 700, "do": []},
                     {"after_ms": 1500, "do": ["crash A"]})") == Faults{{"crash A", 3700}});
}

TEST_CASE("the end of a timed fault does not cut a later fault short") {
  CHECK(faults_of(R"({"after_ms": 1000, "do": ["pause A"], "for_ms": 3000}, {"after_ms": 500, "do": ["resume A"]},
                     {"after_ms": 500, "do": ["pause A"]})") ==
        Faults{{"pause A", 1000}, {"resume A", 1500}, {"pause A", 2000}});
  CHECK(faults_of(R"({"after_ms": 1000, "do": ["pause A"], "for_ms": 3000}, {"after_ms": 500, "do": ["crash A"]})") ==
        Faults{{"pause A", 1000}, {"crash A", 1500}});
}

TEST_CASE("the end of a timed partition in an ensemble leaves another cut in place") {
  const auto source = nlohmann::json::parse(R"({"time_max_ms": 5000, "servers": ["zk1", "zk2", "zk3"],
      "clients": [{"id": "A", "job": {"work_ms": 20000}}, {"id": "B"}],
      "steps": [{"after_ms": 1000, "do": ["cut B-zk2"]}, {"do": ["partition A"], "for_ms": 1000}]})");
  const trace::Trace run = play::play_to_end(scenario::scenario_from_json(source, "", "").value());
  for (const char* server : {"zk1", "zk2", "zk3"}) {
    CHECK(trace::is_blocked(run.snapshot(run.index_at(1500 * kMillisecond)), "A", server));
    CHECK_FALSE(trace::is_blocked(run.last(), "A", server));
  }
  CHECK(trace::is_blocked(run.last(), "B", "zk2"));
}

TEST_CASE("an action that cannot end has no duration") {
  const auto read = with_steps(R"({"do": ["expire A"], "for_ms": 3000})");
  REQUIRE_FALSE(read);
  CHECK(read.problems().front().pointer == "/steps/0/for_ms");
}

TEST_CASE("a fault's duration survives a branch, Undo and saving") {
  play::Run run(with_steps("").value());
  run.seek_time(kSecond);
  REQUIRE_FALSE(run.inject({scenario::Action::kPause, "A", {}, 3 * kSecond}, kSecond));
  run.seek_time(10 * kSecond);
  const Faults expected = {{"pause A", 1000}, {"resume A", 4000}};
  REQUIRE(faults_in(run.trace()) == expected);

  run.seek_time(2 * kSecond);
  REQUIRE_FALSE(run.intervene("hang B"));
  run.seek_time(10 * kSecond);
  CHECK(faults_in(run.trace()).back() == expected.back());
  REQUIRE(run.undo());

  scenario::Scenario saved = run.scenario();
  saved.steps = play::fault_script_of(run).steps;
  const nlohmann::json source = scenario::scenario_to_json(saved);
  CHECK(source.at("steps").size() == 1);
  CHECK(faults_in(play::play_to_end(scenario::scenario_from_json(source, "", "").value())) == expected);
}

TEST_CASE("a branch lists the injected faults that it shares with its parent, and its own") {
  play::Run run(with_steps("").value());
  const auto inject = [&](const char* name, TimeUs at_us) {
    run.seek_time(at_us);
    REQUIRE_FALSE(run.intervene(name, at_us));
  };
  const auto injected = [&] {
    std::vector<std::string> names;
    for (const int64_t event : run.injected_faults()) names.push_back(run.trace().event(event).data.what);
    return names;
  };
  inject("pause A", kSecond);
  inject("resume A", 3 * kSecond);
  inject("hang B", 2 * kSecond);
  CHECK(injected() == std::vector<std::string>{"pause A", "hang B"});
  REQUIRE(run.undo());
  CHECK(injected() == std::vector<std::string>{"pause A", "resume A"});
}

}  // namespace lockstep::timed_faults_test
