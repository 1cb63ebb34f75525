// Holding a recorded run against the simulator. The recordings here are the simulator's own, with latencies that
// the comparison does not know: it must find its way through any of them, and through none that was tampered with.
#include <algorithm>
#include <functional>
#include <sstream>

#include "compare/comparison.h"
#include "play/run.h"
#include "support/catch.h"
#include "support/fair_lock.h"
#include "trace/json.h"

using namespace lockstep;

namespace {

scenario::Scenario busy(uint64_t seed, int servers) {
  scenario::Scenario scenario;
  scenario.name = "busy";
  scenario.seed = seed;
  scenario.tick_us = 500 * kMillisecond;
  for (int i = 1; i <= servers; ++i) scenario.servers.push_back({"zk" + std::to_string(i)});
  for (int i = 0; i < 4; ++i) {
    scenario::ClientSpec client;
    client.id = std::string(1, static_cast<char>('A' + i));
    client.start_us = i * 7 * kMillisecond;
    client.session_timeout_us = 2 * kSecond;
    fair_lock(client).rounds = 2;
    client.job.work_us = 20 * kMillisecond;
    client.job.writes = {i + 1};
    fair_lock(client).after_expiry = recipes::AfterExpiry::kRequeue;
    scenario.clients.push_back(client);
  }
  scenario.time_max_us = 20 * kSecond;
  return scenario;
}

scenario::Step step(TimeUs after_us, const std::string& action) {
  return {.after_us = after_us, .actions = {*scenario::intervention_named(action)}};
}

/// Four servers, cut in halves. The leader is in that with B, who lets go of the lock, and C, who begins. A's session, in
/// the other, times out.
scenario::Scenario halves(uint64_t seed) {
  scenario::Scenario scenario = busy(seed, 4);
  scenario.name = "halves";
  scenario.sync_limit = 10;
  scenario.clients.pop_back();
  for (scenario::ClientSpec& client : scenario.clients) client.server = "zk3";
  scenario.clients[0].server = "zk1";
  scenario.clients[0].start_us = 500 * kMillisecond;
  scenario.clients[1].start_us = 0;
  scenario.clients[1].session_timeout_us = 10 * kSecond;
  scenario.clients[1].job.work_us = 2 * kSecond;
  scenario.clients[2].start_us = 1500 * kMillisecond;
  scenario.clients[2].session_timeout_us = 8 * kSecond;
  scenario.steps = {step(kSecond, "partition zk3,zk4,B,C"), step(7 * kSecond, "heal all")};
  return scenario;
}

/// What began in the first epoch and was committed after somebody has interfered for the last time.
std::vector<int64_t> committed_late(const trace::Trace& recorded) {
  std::vector<int64_t> late;
  for (int64_t i = 0; i < recorded.size(); ++i) {
    const trace::EventKind kind = recorded.kind_at(i);
    if (kind == trace::EventKind::kIntervened) late.clear();
    const bool tells = kind == trace::EventKind::kCommitted || kind == trace::EventKind::kSessionOpened ||
                       kind == trace::EventKind::kSessionExpired;
    if (tells && recorded.event(i).data.zxid >> 32 == 1) late.push_back(i);
  }
  return late;
}

/// What was compared, for whoever looks at a failure.
std::string told(const play::Comparison& comparison, const trace::Trace& recorded) {
  if (comparison.agrees) return "agrees";
  std::ostringstream out;
  out << "parts after " << comparison.matched << " of " << comparison.observations << " at event " << comparison.event
      << " " << recorded.lane_at(comparison.event) << " " << trace::name_of(recorded.kind_at(comparison.event)) << " "
      << recorded.event(comparison.event).data.what << "; enabled:";
  for (const std::string& choice : comparison.enabled) out << " " << choice << ";";
  return out.str();
}

/// The same run, as if it were one of this scenario.
trace::Trace claimed(const trace::Trace& recorded, const scenario::Scenario& scenario) {
  trace::Header header = recorded.header();
  header.scenario = scenario;
  trace::Trace made(header, recorded.snapshot(trace::kNoEvent));
  for (int64_t i = 0; i < recorded.size(); ++i) made.append(recorded.event(i), recorded.snapshot(i));
  return made;
}

/// On a busy machine everybody comes late.
trace::Trace played_late(const scenario::Scenario& scenario) {
  scenario::Scenario late = scenario;
  for (scenario::ClientSpec& client : late.clients) client.start_us += 1300 * kMillisecond;
  return claimed(play::play_to_end(late), scenario);
}

/// The same trace with one event changed.
trace::Trace with(const trace::Trace& trace, int64_t index, const std::function<void(trace::Event&)>& change) {
  trace::Trace made(trace.header(), trace.snapshot(trace::kNoEvent));
  for (int64_t i = 0; i < trace.size(); ++i) {
    trace::Event event = trace.event(i);
    if (i == index) change(event);
    made.append(event, trace.snapshot(i));
  }
  return made;
}

}  // namespace

TEST_CASE("a run is found again, whatever its latencies were, alone and in an ensemble") {
  for (const int servers : {1, 3}) {
    for (uint64_t seed = 1; seed <= 12; ++seed) {
      CAPTURE(servers, seed);
      scenario::Scenario scenario = busy(seed, servers);
      if (seed % 3 == 1) scenario.steps = {step(60 * kMillisecond, "pause A"), step(4 * kSecond, "resume A")};
      if (seed % 3 == 2) scenario.steps = {step(50 * kMillisecond, "crash B"), step(3 * kSecond, "restart B")};
      const trace::Trace recorded = play::play_to_end(scenario);
      const play::Comparison comparison = play::compare(recorded);
      INFO(told(comparison, recorded));
      CHECK(comparison.agrees);
      CHECK(comparison.observations > 100);
      CHECK(comparison.simulated.size() > comparison.observations);
    }
  }
}

TEST_CASE("a lost connection is found again") {
  for (const int servers : {1, 3}) {
    CAPTURE(servers);
    scenario::Scenario scenario = busy(5, servers);
    for (scenario::ClientSpec& client : scenario.clients) client.server = "zk1";
    scenario.steps = {step(60 * kMillisecond, "cut A-zk1"), step(5 * kSecond, "heal A-zk1")};
    const trace::Trace recorded = play::play_to_end(scenario);
    const play::Comparison comparison = play::compare(recorded);
    INFO(told(comparison, recorded));
    CHECK(comparison.agrees);
  }
}

TEST_CASE("what a leader proposed without a quorum, and the next one has committed, is found again", "[slow]") {
  for (uint64_t seed = 1; seed <= 12; ++seed) {
    CAPTURE(seed);
    const trace::Trace recorded = play::play_to_end(halves(seed));
    const std::vector<int64_t> late = committed_late(recorded);
    REQUIRE(late.size() == 3);
    CHECK(recorded.kind_at(late[0]) == trace::EventKind::kSessionOpened);   // by C, who has not heard of it
    CHECK(recorded.kind_at(late[1]) == trace::EventKind::kCommitted);       // B has let go
    CHECK(recorded.kind_at(late[2]) == trace::EventKind::kSessionExpired);  // A's
    const play::Comparison comparison = play::compare(recorded);
    INFO(told(comparison, recorded));
    CHECK(comparison.agrees);
    // Had the next leader ended the session itself, it would have waited for A's whole time-out.
    const trace::Trace by_next =
        with(recorded, late[2], [](trace::Event& event) { event.data.zxid = (2LL << 32) + 1; });
    CHECK_FALSE(play::compare(by_next).agrees);
    const trace::Trace of_other = with(recorded, late[2], [](trace::Event& event) { event.data.session = "B#1"; });
    CHECK_FALSE(play::compare(of_other).agrees);
  }
}

TEST_CASE("runs in which an ensemble was cut apart are found again, but for a few races", "[slow]") {
  std::string parted;
  for (const char* group : {"zk3,zk4,B,C", "zk3,zk4,A", "zk4,D"}) {
    for (uint64_t seed = 1; seed <= 12; ++seed) {
      scenario::Scenario scenario = busy(seed, 4);
      scenario.sync_limit = 6;
      for (scenario::ClientSpec& client : scenario.clients) client.job.work_us = 700 * kMillisecond;
      const auto place = static_cast<TimeUs>(seed);
      scenario.steps = {step(place * 170 * kMillisecond, std::string("partition ") + group),
                        step(place * 500 * kMillisecond, "heal all")};
      const trace::Trace recorded = play::play_to_end(scenario);
      const play::Comparison comparison = play::compare(recorded);
      if (comparison.agrees) continue;
      parted += std::string(group) + " " + std::to_string(seed) + ": " + told(comparison, recorded) + "\n";
    }
  }
  INFO(parted);
  CHECK(std::count(parted.begin(), parted.end(), '\n') <= 2);  // docs/dev/conformance.md says which.
}

TEST_CASE("a silence is found again that ends just after a ping") {
  scenario::Scenario scenario = busy(1, 1);
  scenario.clients.resize(1);
  scenario.tick_us = 100 * kMillisecond;
  scenario.clients[0].session_timeout_us = 200 * kMillisecond;
  scenario.clients[0].job.until_told = true;
  scenario.time_max_us = 5 * kSecond;
  // Two pings fit into two thirds of the time-out, but for the microsecond that is rounded away. The first may come
  // before the cut or after it: that is what latencies decide.
  for (TimeUs cut = 40 * kMillisecond; cut < 240 * kMillisecond; cut += 5 * kMillisecond) {
    scenario.steps = {step(cut, "cut A-zk1"), step(kSecond, "heal all")};
    const trace::Trace recorded = play::play_to_end(scenario);
    INFO("cut at " << cut);
    CHECK(told(play::compare(recorded), recorded) == "agrees");
  }
}

TEST_CASE("a run is found again in which a client is asked to cancel before it has looked at an event") {
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    scenario::Scenario scenario = busy(seed, 1);
    scenario.clients.resize(2);
    scenario.clients[0].job.until_told = true;
    scenario.steps = {step(kSecond, "hang B"), step(100 * kMillisecond, "release A"),
                      step(300 * kMillisecond, "cancel B"), step(0, "free B"), step(kSecond, "release A")};
    const trace::Trace recorded = play::play_to_end(scenario);
    INFO("seed " << seed);
    CHECK(told(play::compare(recorded), recorded) == "agrees");
  }
}

TEST_CASE("a run is found again in which a client hears of its session once more after that has ended") {
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    scenario::Scenario scenario = busy(seed, 1);
    scenario.clients.resize(2);
    scenario.clients[0].job.until_told = true;
    // The library gives up after 1.4 s of silence, and asks again; the answer is held up.
    scenario.steps = {step(kSecond, "cut zk1>A"), step(1900 * kMillisecond, "expire A"),
                      step(50 * kMillisecond, "heal zk1>A")};
    const trace::Trace recorded = play::play_to_end(scenario);
    INFO("seed " << seed);
    CHECK(told(play::compare(recorded), recorded) == "agrees");
  }
}

TEST_CASE("a run is found again in which a server crashes while its clients have nothing to say") {
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    scenario::Scenario scenario = busy(seed, 1);
    for (scenario::ClientSpec& client : scenario.clients) client.job.until_told = true;
    scenario.steps = {step(2500 * kMillisecond, "crash zk1"), step(kSecond, "restart zk1")};
    scenario.time_max_us = 12 * kSecond;
    const trace::Trace recorded = played_late(scenario);
    INFO("seed " << seed);
    CHECK(told(play::compare(recorded), recorded) == "agrees");
  }
}

TEST_CASE("a run is found again in which a leader that stood still ends the sessions of clients that live") {
  int ended = 0;
  for (uint64_t seed = 1; seed <= 12; ++seed) {
    scenario::Scenario scenario = busy(seed, 3);
    scenario.sync_limit = 20;
    for (scenario::ClientSpec& client : scenario.clients) {
      client.server = "zk1";
      client.job.until_told = true;
    }
    scenario.steps = {step(kSecond, "pause zk3"), step(3 * kSecond, "resume zk3")};
    scenario.time_max_us = 8 * kSecond;
    const trace::Trace recorded = play::play_to_end(scenario);
    for (int64_t i = 0; i < recorded.size(); ++i) ended += recorded.kind_at(i) == trace::EventKind::kSessionExpired;
    INFO("seed " << seed);
    CHECK(told(play::compare(recorded), recorded) == "agrees");
  }
  CHECK(ended > 0);
}

TEST_CASE("a run of a semaphore is found again, in which creates fail until somebody has made their parent") {
  for (uint64_t seed = 1; seed <= 12; ++seed) {
    scenario::Scenario scenario = busy(seed, 1);
    scenario.lock_data = "2";
    for (scenario::ClientSpec& client : scenario.clients) client.options = recipes::SemaphoreOptions();
    const trace::Trace recorded = played_late(scenario);
    INFO("seed " << seed);
    CHECK(told(play::compare(recorded), recorded) == "agrees");
  }
}

TEST_CASE("a run is found again in which a task whose worker has died is taken over when its lease is over") {
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    scenario::Scenario scenario = busy(seed, 1);
    for (scenario::ClientSpec& client : scenario.clients) client.options = recipes::TaskWorkerOptions();
    scenario.resource.tasks = {"a", "b", "c", "d", "e"};
    scenario.steps = {step(1600 * kMillisecond, "crash A")};
    const trace::Trace recorded = played_late(scenario);
    INFO("seed " << seed);
    CHECK(told(play::compare(recorded), recorded) == "agrees");
  }
}

TEST_CASE("what the simulator cannot produce is named, with what it could have done") {
  const scenario::Scenario scenario = busy(3, 1);
  const trace::Trace recorded = play::play_to_end(scenario);
  int64_t second = -1;  // the second grant
  int64_t accepted = -1;
  for (int64_t i = 0, grants = 0; i < recorded.size() && second < 0; ++i) {
    if (recorded.kind_at(i) == trace::EventKind::kWriteAccepted) accepted = i;
    if (recorded.kind_at(i) == trace::EventKind::kAcquired && ++grants == 2) second = i;
  }
  REQUIRE(accepted >= 0);
  // Another token than its own node's.
  const trace::Trace other_token = with(recorded, second, [](trace::Event& event) { event.data.token += 1; });
  play::Comparison comparison = play::compare(other_token);
  CHECK_FALSE(comparison.agrees);
  CHECK(comparison.event == second);
  CHECK_FALSE(comparison.enabled.empty());
  // A list that shows an older state than it can: the client's own node is newer.
  int64_t list = -1;
  for (int64_t i = 1; i < recorded.size() && list < 0; ++i) {
    const trace::Event event = recorded.event(i);
    if (event.kind == trace::EventKind::kInput && event.data.what == "reply Ok" && event.lane == "B" &&
        recorded.event(event.cause).data.path == scenario.lock_path) {
      list = i;
    }
  }
  REQUIRE(list > 0);
  const trace::Trace stale = with(recorded, list, [&](trace::Event& event) {
    event.data.zxid = recorded.snapshot(trace::kNoEvent).znodes.at(scenario.lock_path).stat.pzxid;
  });
  comparison = play::compare(stale);
  CHECK_FALSE(comparison.agrees);
  CHECK(comparison.event == list);
  // A verdict that the rule does not give.
  const trace::Trace refused =
      with(recorded, accepted, [](trace::Event& event) { event.kind = trace::EventKind::kWriteRefused; });
  comparison = play::compare(refused);
  CHECK_FALSE(comparison.agrees);
  CHECK(comparison.event == accepted);
}

TEST_CASE("a run by another recipe is told from this one's") {
  scenario::Scenario scenario = busy(2, 1);
  for (scenario::ClientSpec& client : scenario.clients) fair_lock(client).watch = recipes::WatchTarget::kChildren;
  const trace::Trace recorded = play::play_to_end(scenario);
  for (scenario::ClientSpec& client : scenario.clients) fair_lock(client).watch = recipes::WatchTarget::kPredecessor;
  CHECK_FALSE(play::compare(claimed(recorded, scenario)).agrees);
}
