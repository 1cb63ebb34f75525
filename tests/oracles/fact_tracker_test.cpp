// The tracker with which claims are verified, against facts that are computed from each whole snapshot.
#include "trace/fact_tracker.h"

#include <sstream>
#include <string>

#include <nlohmann/json.hpp>

#include "oracles/generator.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "support/catch.h"
#include "trace/conditions.h"
#include "trace/json.h"

namespace lockstep::oracles {
namespace {

/// The first pointer at which the tracker is wrong; empty if there is none.
std::string first_wrong_value(trace::FactTracker& tracker, const trace::Snapshot& now, const std::string& lock_path) {
  std::string wrong;
  const auto expect = [&](const std::string& pointer, const scenario::Value& value) {
    if (wrong.empty() && tracker.value_at(pointer) != value) wrong = pointer;
  };
  const trace::Facts facts = trace::facts_of(now, lock_path);
  trace::Facts::each_field(facts, [&](const std::string& name, int64_t count) { expect("/facts/" + name, count); });
  for (const char* pointer : {"/clients/A/danger", "/clients/B/place", "/clients/N/danger"})
    expect(pointer, trace::value_at(now, lock_path, pointer));
  return wrong;
}

}  // namespace

TEST_CASE("the fact tracker agrees with whole snapshots after every event") {
  constexpr uint64_t kSeeds = 150;
  constexpr int64_t kEventsMax = 800;
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    play::Run played(scenario::scenario_from_json(generate(seed), "generated", "").value());
    played.seek(kEventsMax);
    const trace::Trace& run = played.trace();
    trace::Cursor cursor(run);
    trace::FactTracker tracker(run, cursor.snapshot());
    const int64_t first_question = seed % 4 == 1 ? run.size() / 3 : 0;  // It may start in the middle of a run.
    for (int64_t index = 0; index < run.size(); ++index) {
      cursor.seek(index);
      tracker.read(index);
      if (index < first_question) continue;
      const std::string wrong = first_wrong_value(tracker, cursor.snapshot(), run.lock_path());
      if (!wrong.empty()) FAIL("seed " << seed << ", event " << index << ": " << wrong);
    }
    CHECK(run.size() > first_question);
  }
}

TEST_CASE("the deltas in a crowd's trace file add up to each whole snapshot") {
  const auto crowd = nlohmann::json::parse(R"({
    "clients": [{"ids": {"prefix": "C", "count": 16, "start_every_ms": 10}, "job": {"work_ms": 20, "changes": [-1]}}],
    "steps": [{"at_line": {"client": "C2", "line": "write"}, "do": ["pause C2"]},
              {"after_ms": 500, "do": ["crash C5"]},
              {"after_ms": 8500, "do": ["resume C2"]}]})");
  const trace::Trace run = play::play_to_end(scenario::scenario_from_json(crowd, "crowd", "").value());
  REQUIRE(run.last().counters.sessions_expired == 2);
  std::stringstream file;
  trace::write_json_lines(run, file);
  std::string line;
  std::getline(file, line);
  nlohmann::json merged = nlohmann::json::parse(line).at("initial");
  trace::Cursor cursor(run);
  for (int64_t index = 0; std::getline(file, line); ++index) {
    merged.merge_patch(nlohmann::json::parse(line).value("delta", nlohmann::json::object()));
    cursor.seek(index);
    const nlohmann::json whole = trace::snapshot_to_json(cursor.snapshot(), run.lock_path());
    CAPTURE(index);
    REQUIRE(merged.at("facts") == whole.at("facts"));
    for (const auto& [id, client] : whole.at("clients").items()) {
      for (const char* derived : {"danger", "place"}) REQUIRE(merged["clients"][id][derived] == client.at(derived));
    }
  }
}

}  // namespace lockstep::oracles
