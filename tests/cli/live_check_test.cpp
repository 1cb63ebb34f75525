// `lockstep check --backend live`, on real servers.
#if LOCKSTEP_WITH_LIVE

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "agreement.h"
#include "course/catalog/opening.h"
#include "course/lesson/live_limits.h"
#include "course/lesson/reading.h"
#include "live/run/playable.h"
#include "process.h"
#include "support/catch.h"

namespace lockstep::cli_tests {
namespace {

/// A lesson of the course in which all variants but `kept` are marked as simulated only.
nlohmann::json lesson_with_live_variant(const std::string& name, const std::string& kept) {
  auto value = nlohmann::json::parse(bytes_of(lesson(name)));
  for (auto& variant : value["variants"]) {
    if (variant["id"] != kept) variant["simulated_only"] = {{"zh", "本测试不运行。"}, {"en", "Not in this test."}};
  }
  return value;
}

Outcome check_live(std::vector<std::string> arguments, int seconds = 100) {
  arguments.insert(arguments.begin(), {"check", "--backend", "live", "--lang", "en"});
  return run(Start{.arguments = arguments, .seconds = seconds});
}

bool printed(const Outcome& outcome, const std::string& text) { return outcome.out.contains(text); }

trace::Trace saved_trace(const std::string& path) {
  const auto opened = course::open_file(path);
  REQUIRE(opened);
  return opened.value().recorded.value();
}

/// The simulator must reproduce each ZooKeeper run that is saved in this folder.
void compare_recordings(const Scratch& scratch) {
  int compared = 0;
  for (const std::string& name : scratch.names()) {
    const std::string recording = scratch.path(name);
    if (!name.ends_with(".jsonl") || scenario::uses_redis(saved_trace(recording).header().scenario)) continue;
    INFO(name);
    check_match(run(Start{.arguments = {"compare", recording, "--lang", "en"}, .seconds = 120}), recording);
    ++compared;
  }
  CHECK(compared > 0);
}

/// Runs each lesson whose id is in [first, last] once, and uses the run for both `check` and `compare`.
void check_lessons_live(const std::string& first, const std::string& last) {
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(std::filesystem::path(kLesson).parent_path())) {
    const std::string id = entry.path().filename().string().substr(0, 3);
    if (id >= first && id <= last) files.push_back(entry.path().string());
  }
  REQUIRE_FALSE(files.empty());
  const Scratch scratch;
  files.insert(files.end(), {"--out", scratch.folder()});
  const Outcome outcome = check_live(files, 3000);
  {
    INFO(outcome.out << outcome.err);
    CHECK(outcome.code == 0);
  }
  compare_recordings(scratch);
}

}  // namespace

TEST_CASE("live check: SQLite rejects the stale write of L18 and accepts it without fencing", "[live]") {
  const Scratch scratch;
  const std::string file = scratch.file("L18.json", lesson_with_live_variant("L18-gc-pause", "no-check").dump());
  const Outcome outcome = check_live({file, "--jobs", "2", "--out", scratch.folder()});
  INFO(outcome.out << outcome.err);
  REQUIRE(outcome.code == 0);
  CHECK(printed(outcome, "L18: passed (claims 4/4, steps 9, predictions 2)"));
  CHECK(printed(outcome, "L18 no-pause: skipped. Not in this test."));
  CHECK(printed(outcome, "Variants: 1 passed, 0 failed, 5 skipped"));
  CHECK(saved_trace(scratch.path("L18-no-check.jsonl")).last().counters.stale_writes_accepted == 1);

  const trace::Trace fenced = saved_trace(scratch.path("L18.jsonl"));
  CHECK(fenced.last().counters.stale_writes_refused == 1);
  std::set<int32_t> pids = {0};
  for (const auto& entry : fenced.last().clients) CHECK(pids.insert(entry.second.pid).second);

  std::map<int64_t, std::string> sent;
  std::set<std::string> arrived;
  for (int64_t i = 0; i < fenced.size(); ++i) {
    const trace::Event event = fenced.event(i);
    if (event.kind == trace::EventKind::kSent) sent[event.data.message] = event.data.what;
    if (event.kind != trace::EventKind::kArrived) continue;
    CHECK(sent[event.data.message] == event.data.what);
    arrived.insert(event.data.what);
  }
  for (const char* what : {"connect", "create", "create ok", "getChildren ok", "NodeDeleted", "pong", "refused"}) {
    INFO(what);
    CHECK(arrived.contains(what));
  }
}

TEST_CASE("live check: a lost wake-up leaves a waiter stuck and the correct recipe never does", "[live][slow]") {
  const Scratch scratch;
  const auto value = lesson_with_live_variant("L11-lost-wake-up", "notify");
  const Outcome outcome = check_live({scratch.file("L11.json", value.dump()), "--jobs", "2"});
  INFO(outcome.out << outcome.err);
  CHECK(outcome.code == 0);
  CHECK(printed(outcome, "L11 notify: passed (claims 3/3"));
}

TEST_CASE("live check: a false claim fails", "[live]") {
  const Scratch scratch;
  auto value = lesson_with_live_variant("L40-cache-rebuild", "");
  value["claims"][0]["is"] = 2;
  const Outcome outcome = check_live({scratch.file("L40.json", value.dump())});
  INFO(outcome.out << outcome.err);
  CHECK(outcome.code == 1);
  CHECK(printed(outcome, "\"built-once\" does not hold: found 1"));
  CHECK(printed(outcome, "Lessons: 0 passed, 1 failed, 0 skipped"));
}

TEST_CASE("live check: bad options are rejected before a server starts") {
  const Scratch scratch;
  CHECK(complaint(run({"check", "--jobs", "2", kLesson}), 2).contains("--backend live"));
  CHECK(complaint(check_live({kLesson, "--out", scratch.path("none")}), 2).find("not a folder") != std::string::npos);
}

TEST_CASE("live check: a lesson has a reason exactly when the live backend rejects its size") {
  course::Lesson changed = course::load_lesson(kLesson).value();
  for (const size_t servers : {size_t{5}, size_t{6}}) {
    for (const size_t clients : {live::kLiveClientsMax, live::kLiveClientsMax + 1}) {
      changed.scenario.servers.resize(servers);
      changed.scenario.clients.resize(clients);
      for (const int32_t first : {1000, 1001}) {
        changed.scenario.sequence_start = first;
        CHECK(course::why_not_live(changed, {}).has_value() == live::unplayable(changed.scenario, {}).has_value());
      }
    }
  }
}

TEST_CASE("live check: lessons up to L16", "[live][slow]") { check_lessons_live("L01", "L16"); }
TEST_CASE("live check: lessons L17 to L28", "[live][slow]") { check_lessons_live("L17", "L28"); }
TEST_CASE("live check: lessons from L29", "[live][slow]") { check_lessons_live("L29", "L99"); }

}  // namespace lockstep::cli_tests

#endif
