#include "trace/metrics/metrics.h"

#include <sstream>

#include "support/catch.h"
#include "trace/metrics/client_metrics.h"
#include "trace/metrics/metrics_csv.h"

using namespace lockstep;
using namespace lockstep::trace;

namespace {

const std::string kLockPath = "/locks/sku-1";

/// A run told by hand, one event after the other.
struct Tale {
  explicit Tale(const std::string& lock_path = kLockPath) {
    Header header;
    header.scenario.lock_path = lock_path;
    header.scenario.clients = {{.id = "A"}, {.id = "B"}, {.id = "op", .options = recipes::ConsoleOptions{}}};
    trace = Trace(header, now);
  }

  /// What has happened at `ms`, after `now` was changed accordingly.
  void tell(TimeUs ms, const std::string& lane, EventKind kind, EventData data = {}) {
    trace.append({.time_us = ms * kMillisecond, .lane = lane, .kind = kind, .data = std::move(data)}, now);
  }
  /// The client comes to believe this.
  void turn(TimeUs ms, const std::string& client, Belief belief, EventKind kind = EventKind::kInput) {
    now.clients[client].belief = belief;
    now.clients[client].process = Process::kRunning;
    tell(ms, client, kind);
  }
  /// A client that gets the lock at `to_ms`, has it for `hold_ms`, and has wanted it since `from_ms`.
  void hold(const std::string& client, TimeUs from_ms, TimeUs to_ms, TimeUs hold_ms) {
    turn(from_ms, client, Belief::kAcquiring);
    turn(to_ms, client, Belief::kHolding, EventKind::kAcquired);
    turn(to_ms + hold_ms, client, Belief::kReleased, EventKind::kReleased);
  }

  int64_t last(Metric metric) const {
    Metrics metrics;
    metrics.extend(trace);
    return metrics.of(metric).samples.back().value;
  }
  std::string table(TimeUs every_us = 0) const {
    std::ostringstream out;
    write_metrics_csv(trace, every_us, out);
    return out.str();
  }

  Snapshot now;
  Trace trace;
};

std::string line_of(const std::string& table, size_t number) {
  size_t from = 0;
  for (; number > 0; --number) from = table.find("\r\n", from) + 2;
  return table.substr(from, table.find("\r\n", from) - from);
}

}  // namespace

TEST_CASE("a percentile that follows is the one that sorting gives") {
  std::vector<int64_t> values;
  uint64_t random = 7;
  for (const size_t percent : {1, 50, 95, 99, 100}) {
    RunningPercentile running(percent);
    values.clear();
    CHECK(running.value() == -1);
    for (int i = 0; i < 300; ++i) {
      random = random * 6364136223846793005u + 1442695040888963407u;
      values.push_back(static_cast<int64_t>(random >> 58));  // of 64 values, so that some are equal
      running.add(values.back());
      REQUIRE(running.value() == percentile(values, static_cast<int32_t>(percent)));
    }
  }
}

TEST_CASE("waiting and holding times are measured from asking to having, and from having to letting go") {
  Tale tale;
  tale.hold("A", 0, 10, 5);     // waits 10 ms, holds 5 ms
  tale.hold("A", 100, 140, 7);  // 40, 7
  tale.hold("A", 200, 220, 1);  // 20, 1
  tale.hold("A", 300, 330, 9);  // 30, 9
  tale.turn(400, "A", Belief::kAcquiring);
  CHECK(tale.last(Metric::kWaitP50) == 20 * kMillisecond);  // the 2nd of 10, 20, 30, 40
  CHECK(tale.last(Metric::kWaitP95) == 40 * kMillisecond);  // the 4th, since 95 * 4 / 100 is 3.8
  CHECK(tale.last(Metric::kHoldP50) == 5 * kMillisecond);
  CHECK(tale.last(Metric::kHoldP99) == 9 * kMillisecond);
  tale.turn(450, "A", Belief::kTimedOut, EventKind::kTimedOut);
  CHECK(tale.last(Metric::kTimeOuts) == 1);
  CHECK(tale.last(Metric::kTimeOutShare) == 20);  // 1 of 5
}

TEST_CASE("clients that wait are counted where they queue") {
  Tale tale;
  tale.now.clients["A"].node = kLockPath + "/gate/lock-0000000001";
  tale.turn(1, "A", Belief::kWaiting);
  tale.now.clients["B"].node = kLockPath + "/lease-0000000001";
  tale.turn(2, "B", Belief::kWaiting);
  Metrics metrics;
  metrics.extend(tale.trace);
  CHECK(metrics.of(Metric::kWaiting).path == kLockPath);
  CHECK(metrics.of(Metric::kWaiting).value_at(0) == 0);
  CHECK(metrics.of(Metric::kWaiting).value_at(1) == 1);
  REQUIRE(metrics.series().back().path == kLockPath + "/gate");
  CHECK(metrics.series().back().value_at(1) == 1);
  tale.now.clients["A"].process = Process::kCrashed;
  tale.tell(3, "A", EventKind::kIntervened, {.what = "crash A"});
  metrics.extend(tale.trace);
  CHECK(metrics.series().back().value_at(2) == 0);
  CHECK(metrics.series().back().value_at(1) == 1);
}

TEST_CASE("an old job counts from the end of its lock until it stands still") {
  Tale tale;
  ClientRow& a = tale.now.clients["A"];
  a.session = "A#1";
  a.node = kLockPath + "/lock-0000000000";
  a.token = 6;
  a.works = true;
  tale.now.sessions["A#1"].client = "A";
  tale.now.znodes[a.node].owner = "A#1";
  tale.turn(10, "A", Belief::kHolding, EventKind::kAcquired);
  CHECK(tale.last(Metric::kOldJobs) == 0);
  CHECK(tale.last(Metric::kToken) == 6);

  tale.now.znodes.clear();
  tale.now.sessions["A#1"].life = SessionLife::kExpired;
  tale.tell(8000, "zk1", EventKind::kSessionExpired, {.path = a.node, .peer = "A", .session = "A#1"});
  CHECK(tale.last(Metric::kOldJobs) == 1);
  CHECK(tale.last(Metric::kSessionsExpired) == 1);
  CHECK(tale.last(Metric::kExpired) == 0);  // A does not know

  tale.now.clients["B"].token = 8;
  tale.turn(8100, "B", Belief::kHolding, EventKind::kAcquired);
  CHECK(tale.last(Metric::kToken) == 8);
  CHECK(tale.last(Metric::kLeaderChanges) == 1);

  tale.turn(9000, "A", Belief::kLost, EventKind::kExpired);
  CHECK(tale.last(Metric::kExpired) == 1);
  CHECK(tale.last(Metric::kOldJobs) == 1);
  a.works = false;
  tale.tell(9300, "A", EventKind::kDeadline, {.what = "work stopped"});
  CHECK(tale.last(Metric::kOldJobs) == 0);
  CHECK(tale.last(Metric::kCancelLongest) == 300 * kMillisecond);
}

TEST_CASE("each count follows from the events that it is about") {
  Tale tale;
  for (const char* id : {"A", "op"}) tale.now.clients[id].process = Process::kRunning;
  const auto grows = [&](Metric metric, const std::string& lane, EventKind kind, EventData data = {}) {
    const int64_t before = tale.last(metric);
    tale.tell(1, lane, kind, std::move(data));
    return tale.last(metric) - before;
  };
  CHECK(grows(Metric::kDisconnected, "A", EventKind::kDisconnected) == 1);
  CHECK(grows(Metric::kConnectionLosses, "A", EventKind::kInput, {.what = "reply ConnectionLoss"}) == 1);
  CHECK(grows(Metric::kConnectionLosses, "A", EventKind::kInput, {.what = "reply Ok"}) == 0);
  CHECK(grows(Metric::kWatchesFired, "zk1", EventKind::kWatchFired, {.what = "NodeDeleted"}) == 1);
  CHECK(grows(Metric::kLookedAgain, "A", EventKind::kSent, {.what = "getChildren"}) == 0);  // nothing had woken it
  CHECK(grows(Metric::kLookedAgain, "A", EventKind::kInput, {.what = "NodeDeleted"}) == 0);
  CHECK(grows(Metric::kLookedAgain, "A", EventKind::kSent, {.what = "getChildren"}) == 1);
  CHECK(grows(Metric::kLookedAgain, "A", EventKind::kSent, {.what = "getChildren"}) == 0);
  CHECK(grows(Metric::kStaleRefused, "db", EventKind::kWriteRefused, {.peer = "A", .stale = true}) == 1);
  CHECK(grows(Metric::kStaleRefused, "db", EventKind::kWriteRefused, {.peer = "A"}) == 0);
  CHECK(grows(Metric::kStaleAccepted, "db", EventKind::kWriteAccepted, {.peer = "A", .stale = true}) == 1);
  CHECK(grows(Metric::kRepeatsKnown, "db", EventKind::kResourceRead, {.what = "known"}) == 1);
  CHECK(grows(Metric::kDoneTwice, "db", EventKind::kWriteAccepted, {.what = "add again"}) == 1);
  CHECK(grows(Metric::kDoneTwice, "db", EventKind::kTaskChanged, {.what = "bill again"}) == 1);
  tale.now.znodes[kLockPath + "/x"];
  tale.now.znodes[kLockPath + "/y"];
  CHECK(grows(Metric::kNodesCreated, "zk1", EventKind::kCommitted, {.what = "create", .peer = "A"}) == 2);
  CHECK(tale.last(Metric::kByHand) == 0);
  tale.now.znodes.clear();
  CHECK(grows(Metric::kByHand, "zk1", EventKind::kCommitted, {.what = "delete", .peer = "op"}) == 1);
  CHECK(tale.last(Metric::kNodesDeleted) == 2);
}

TEST_CASE("metrics that follow a run are those of the whole run") {
  Tale tale;
  Metrics followed;
  for (int i = 0; i < 5; ++i) {
    tale.hold(i % 2 == 0 ? "A" : "B", 100 * i, 100 * i + 7 * i, 10);
    while (followed.events() < tale.trace.size()) followed.extend(tale.trace, 2);
  }
  Metrics whole;
  whole.extend(tale.trace);
  REQUIRE(whole.of(Metric::kLeaderChanges).samples.size() == 5);
  for (size_t i = 0; i < whole.series().size(); ++i) CHECK(followed.series()[i].samples == whole.series()[i].samples);
}

TEST_CASE("the table has a row for each moment of change, or for each stretch of time") {
  Tale tale("/locks/a,\"b\"");
  tale.now.clients["A"].token = 6;
  tale.hold("A", 0, 10, 20);
  tale.tell(35, "A", EventKind::kLine);  // changes nothing that is monitored
  const std::string changes = tale.table();
  CHECK_THAT(line_of(changes, 0), Catch::Matchers::StartsWith(R"(time_s,step,"waiting /locks/a,""b""",wait_p50_s,)"));
  CHECK_THAT(line_of(changes, 1), Catch::Matchers::StartsWith("0.000000,0,0,,,,,,,0,0,"));
  CHECK_THAT(line_of(changes, 2), Catch::Matchers::StartsWith("0.010000,2,0,0.010000,0.010000,0.010000,,,,0,0,"));
  CHECK_THAT(line_of(changes, 2), Catch::Matchers::Contains(",A,6,0,"));
  CHECK_THAT(line_of(changes, 3), Catch::Matchers::StartsWith("0.030000,3,0,0.010000,0.010000,0.010000,0.020000,"));
  CHECK(line_of(changes, 4).empty());
  const std::string steady = tale.table(15 * kMillisecond);
  CHECK_THAT(line_of(steady, 2), Catch::Matchers::StartsWith("0.015000,2,"));
  CHECK_THAT(line_of(steady, 3), Catch::Matchers::StartsWith("0.030000,3,"));
  CHECK(line_of(steady, 4).empty());
}
