// The tracker with which claims are verified, against facts that are computed from each whole snapshot.
#include "trace/fact_tracker.h"

#include <string>

#include "oracles/generator.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "support/catch.h"
#include "trace/conditions.h"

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

}  // namespace lockstep::oracles
