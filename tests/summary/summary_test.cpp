// The summary is computed incrementally. These tests compare it with the facts of whole snapshots.
#include "trace/summary/summary.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "course/lesson/reading.h"
#include "play/run.h"
#include "recipes/queue.h"
#include "scenario/locks.h"
#include "scenario/reading.h"
#include "support/catch.h"
#include "trace/facts.h"

using namespace lockstep;

namespace {

bool covers(const trace::Period& period, TimeUs time) {
  return period.from_us <= time && time < period.to_us.value_or(INT64_MAX);
}

bool overlaps_at(const std::vector<trace::Overlap>& overlaps, TimeUs time) {
  return std::any_of(overlaps.begin(), overlaps.end(), [&](const auto& one) { return covers(one.period, time); });
}

void compare_lock_with_facts(const trace::Trace& run, const trace::Summary& summary, const std::string& path) {
  const trace::LockSummary& lock = summary.locks.at(path);
  const trace::Counters& counters = run.last().counters;
  REQUIRE(std::ssize(summary.stale_writes) == counters.stale_writes_accepted + counters.stale_writes_refused);
  const auto& clients = run.header().scenario.clients;
  bool exclusive = std::all_of(clients.begin(), clients.end(), scenario::contends);
  trace::Cursor cursor(run);
  const int64_t stride = 1 + run.size() / 500;
  for (int64_t index = 0; index < run.size(); index += stride) {
    if (!run.ends_moment(index)) continue;
    cursor.seek(index);
    const TimeUs time = run.time_at(index);
    CAPTURE(time);
    const trace::Truth truth = trace::truth_of(cursor.snapshot(), path);
    std::set<std::string> holders;
    for (const trace::Holding& holding : lock.holdings) {
      if (covers(holding.period, time)) holders.insert(holding.client);
    }
    REQUIRE(holders == std::set<std::string>(truth.holders.begin(), truth.holders.end()));
    exclusive = exclusive && std::none_of(truth.queue.begin(), truth.queue.end(), recipes::is_reader);
    if (!exclusive) continue;
    const trace::Facts facts = trace::facts_of(cursor.snapshot(), truth);
    REQUIRE(overlaps_at(lock.holder_overlaps, time) == (facts.believers > truth.permits));
    REQUIRE(overlaps_at(lock.worker_overlaps, time) == (facts.workers > truth.permits));
  }
}

void compare_with_facts(const trace::Trace& run) {
  const trace::Summary summary = trace::summarize(run);
  const std::vector<std::string> paths = scenario::locks_of(run.header().scenario);
  REQUIRE(summary.locks.size() == paths.size());
  for (const std::string& path : paths) compare_lock_with_facts(run, summary, path);
}

}  // namespace

TEST_CASE("the summary agrees with the facts in every lesson and variant") {
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
  REQUIRE(files);
  for (const std::string& file : files.value()) {
    CAPTURE(file);
    const auto lesson = course::load_lesson(file);
    REQUIRE(lesson);
    compare_with_facts(play::play_to_end(lesson.value().scenario));
    for (const course::Variant& variant : lesson.value().variants) {
      CAPTURE(variant.id);
      compare_with_facts(play::play_to_end(variant.scenario));
    }
  }
}

TEST_CASE("holders of different lock paths do not overlap") {
  trace::Trace run({.scenario = {.lock_path = "/a"}}, {});
  trace::Snapshot now;
  const auto acquire = [&](const std::string& client, const std::string& node, TimeUs time) {
    now.sessions[client] = {.client = client};
    now.znodes[node] = {.owner = client};
    now.clients[client] = {.process = trace::Process::kRunning, .belief = trace::Belief::kHolding, .node = node};
    run.append({.time_us = time, .lane = client, .kind = trace::EventKind::kAcquired}, now);
  };
  acquire("A", "/a/lock-0000000000", 1);
  acquire("B", "/b/lock-0000000000", 2);
  acquire("C", "/b/lock-0000000001", 3);
  const trace::Summary summary = trace::summarize(run);
  CHECK(summary.locks.at("/a").holder_overlaps.empty());
  const trace::LockSummary& second = summary.locks.at("/b");
  REQUIRE(second.holdings.size() == 1);
  CHECK(second.holdings[0].client == "B");
  REQUIRE(second.holder_overlaps.size() == 1);
  CHECK(second.holder_overlaps[0].clients == std::set<std::string, trace::ShorterFirst>{"B", "C"});
  CHECK(second.holder_overlaps[0].period.from_us == 3);
}
