// A run's history reads only what each event has changed. It must agree with the facts, which read whole snapshots.
#include "trace/history.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "course/lesson/lesson.h"
#include "course/lesson/reading.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "support/catch.h"
#include "trace/facts.h"
#include "trace/locks.h"

namespace lockstep::history_test {
namespace {

using Kind = trace::HistoryMark::Kind;

trace::Trace played(const std::string& text) {
  return play::play_to_end(scenario::scenario_from_json(nlohmann::json::parse(text), "", "").value());
}

void check_against_facts(const scenario::Scenario& scenario) {
  const trace::Trace run = play::play_to_end(scenario);
  const trace::History& history = trace::history_of(run);
  trace::Cursor cursor(run);
  for (int64_t index = 0; index < run.size(); ++index) {
    if (!run.ends_moment(index)) continue;
    cursor.seek(index);
    const trace::Snapshot& now = cursor.snapshot();
    const trace::Truth truth = trace::truth_of(now, run.lock_path());
    const std::vector<size_t>& holders = history.holders.at(index).clients;
    for (const auto& [id, row] : now.clients) {
      const trace::ClientHistory& own = *history.find_client(id);
      const bool holds = std::binary_search(holders.begin(), holders.end(), history.client_numbers.at(id));
      const bool agrees = holds == (scenario::has_lock(scenario) && trace::holds_all(truth, id, row)) &&
                          (own.thoughts.at(index).kind == trace::Thought::Kind::kHolds) == believes_to_hold(row) &&
                          own.troubles.at(index) == trace::trouble_of(now, id, row);
      if (!agrees) FAIL(id << " after event " << index);
    }
  }
}

std::vector<Kind> accesses_in(const trace::Trace& run) {
  std::vector<Kind> kinds;
  for (const trace::HistoryMark& mark : trace::history_of(run).marks) {
    if (mark.kind != Kind::kNotice) kinds.push_back(mark.kind);
  }
  return kinds;
}

}  // namespace

TEST_CASE("history: in every lesson, it has the holders, beliefs and faults that the facts have") {
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
  REQUIRE_FALSE(files.value().empty());
  for (const std::string& file : files.value()) {
    INFO(file);
    const auto lesson = course::load_lesson(file);
    check_against_facts(lesson.value().scenario);
    for (const course::Variant& variant : lesson.value().variants) {
      INFO(variant.id);
      check_against_facts(variant.scenario);
    }
  }
}

TEST_CASE("history: it tells reads, checks and claims apart") {
  CHECK(accesses_in(played(R"({"clients": [{"id": "A", "job": {"changes": [-1]}}]})")) ==
        std::vector{Kind::kRead, Kind::kWrite});
  CHECK(accesses_in(played(R"({"clients": [{"id": "A", "options": {"check_in_client": true},
      "job": {"writes": [1]}}]})")) == std::vector{Kind::kCheck, Kind::kWrite});
  CHECK(accesses_in(played(R"({"resource": {"rule": "claimed"},
      "clients": [{"id": "A", "job": {"writes": [1], "claim_first": true}}]})")) ==
        std::vector{Kind::kClaim, Kind::kWrite});
}

TEST_CASE("history: a write is delayed only from the moment at which it is sent") {
  const trace::Trace run = played(R"({"time_max_ms": 5000,
      "clients": [{"id": "A", "job": {"work_ms": 2000, "writes": [1]}}],
      "steps": [{"after_ms": 100, "do": ["hold A>db"]}]})");
  const auto delays =
      trace::history_of(run).clients.front().delayed_writes.within({0, 5 * kSecond, run.size() - 1}, 10);
  REQUIRE(delays.size() == 1);
  CHECK(delays.front().from_us >= 2 * kSecond);
}

TEST_CASE("history: it follows a trace that grows, and one that is cut off") {
  const trace::Trace whole = played(R"({"clients": [{"id": "A"}, {"id": "B", "start_ms": 10}]})");
  trace::Trace growing(whole.header(), whole.snapshot(trace::kNoEvent));
  for (int64_t index = 0; index < whole.size(); ++index) {
    growing.append(whole.event(index), whole.snapshot(index));
    REQUIRE(trace::history_of(growing).holders.latest() == trace::history_of(whole).holders.at(index));
  }
  REQUIRE_FALSE(trace::history_of(growing).marks.empty());
  growing.truncate(0);
  CHECK(trace::history_of(growing).marks.empty());
}

TEST_CASE("history: a crowded track is thinned out, and keeps a long stretch") {
  trace::Track<int32_t> track;
  for (int32_t change = 1; change <= 100'000; ++change) track.follow(change, change, change);
  track.follow(0, 100'001, kSecond);
  const auto stretches = track.within({0, 2 * kSecond, 200'000}, 100);
  CHECK(stretches.size() <= 200);
  CHECK(stretches.back().state == 100'000);
  CHECK(stretches.back().to_us == kSecond);
}

}  // namespace lockstep::history_test
