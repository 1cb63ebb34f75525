// Several servers: what ZAB promises, in storms of crashes, partitions, pauses and delays, and what clients see
// of an ensemble that fails in known ways.
#include <map>
#include <set>

#include "mirror.h"
#include "sim/ensemble.h"
#include "storms.h"
#include "support/catch.h"

using namespace lockstep;
using toy::Bench;
using toy::storm;
using toy::stormy;
using trace::EventKind;

namespace {

scenario::Scenario ensemble(int clients, int servers) {
  scenario::Scenario scenario = toy::clients(clients);
  scenario.servers.clear();
  for (int i = 1; i <= servers; ++i) scenario.servers.push_back({"zk" + std::to_string(i)});
  scenario.tick_us = 500 * kMillisecond;
  scenario.sync_limit = 6;
  return scenario;
}

/// The truth as it was after each committed transaction.
class History {
 public:
  explicit History(const sim::World& world) { note(world); }

  void note(const sim::World& world) { hashes_[world.committed.zxid] = hash_of(world.committed.tree); }
  /// What the tree was like when everything up to `zxid` was applied.
  uint64_t at(zk::Zxid zxid) const { return std::prev(hashes_.upper_bound(zxid))->second; }

 private:
  std::map<zk::Zxid, uint64_t> hashes_;
};

void check_promises(const sim::World& world, const History& history) {
  std::set<int32_t> leading;
  for (uint32_t i = 0; i < world.servers.size(); ++i) {
    CAPTURE(i);
    const sim::Server& server = world.servers[i];
    REQUIRE(hash_of(server.database.tree) == history.at(server.database.zxid));
    if (sim::gives_zxids(world, i)) REQUIRE(leading.insert(server.member->current_epoch).second);
    REQUIRE(server.member->current_epoch <= server.member->accepted_epoch);
    for (const auto& [path, node] : server.database.tree.nodes()) {
      if (node.stat.ephemeral_owner == 0) continue;
      uint32_t session = 0;
      REQUIRE(sim::session_index(world, node.stat.ephemeral_owner, session));
      REQUIRE(server.database.has_session(session));
    }
  }
}

void heal_everything(Bench& bench) {
  for (const sim::Server& server : bench.world.servers) {
    const std::string id = bench.world.scenario->servers[static_cast<size_t>(&server - bench.world.servers.data())].id;
    if (server.process == trace::Process::kPaused) bench.interfere("resume " + id);
    if (server.process == trace::Process::kCrashed) bench.interfere("restart " + id);
  }
  if (sim::is_possible(bench.world, toy::action("heal all"))) bench.interfere("heal all");
  for (const sim::Link& link : bench.world.links) {
    const std::string name = sim::link_name(bench.world, static_cast<uint32_t>(&link - bench.world.links.data()));
    if (link.held) bench.interfere("let go " + name);
  }
}

}  // namespace

TEST_CASE("ensemble: folding the deltas gives the projected world, at every event of every storm", "[slow]") {
  for (uint64_t seed = 1; seed <= 30; ++seed) {
    CAPTURE(seed);
    scenario::Scenario scenario = stormy(seed, 2 + static_cast<int>(seed % 4));
    if (seed % 3 == 0) scenario.servers.back().observer = true;
    sim::World world = sim::initial_world(scenario);
    trace::Trace trace = sim::trace_of(world);
    toy::Mirror mirror(trace);
    storm({scenario, seed, 3000}, world, &mirror, [](const sim::Choice&) {});
    CHECK(trace.size() == world.events);
  }
}

TEST_CASE("ensemble: every server's tree is a prefix of what was committed, and an epoch has one leader") {
  for (uint64_t seed = 1; seed <= 40; ++seed) {
    CAPTURE(seed);
    scenario::Scenario scenario = stormy(seed, 2 + static_cast<int>(seed % 5));
    scenario.tick_us = 200 * kMillisecond;
    sim::World world = sim::initial_world(scenario);
    History history(world);
    storm({scenario, seed, 4000}, world, nullptr, [&](const sim::Choice&) {
      history.note(world);
      check_promises(world, history);
    });
  }
}

TEST_CASE("ensemble: once everything is healed, one leads, and all servers come to the same") {
  for (uint64_t seed = 1; seed <= 25; ++seed) {
    CAPTURE(seed);
    scenario::Scenario scenario = stormy(seed, 3 + static_cast<int>(seed % 3));
    scenario.tick_us = 200 * kMillisecond;
    Bench bench(scenario);
    storm({scenario, seed, 3000}, bench.world, &bench.observer(), [](const sim::Choice&) {});
    bench.run_until(bench.world.now_us);
    heal_everything(bench);
    bench.run_until(bench.world.now_us + 30 * kSecond);
    std::set<std::string> leaders;
    for (uint32_t i = 0; i < bench.world.servers.size(); ++i) {
      CAPTURE(i, sim::project(bench.world).servers.at(scenario.servers[i].id).leader);
      leaders.insert(sim::project(bench.world).servers.at(scenario.servers[i].id).leader);
      CHECK(sim::is_serving(bench.world, i));
    }
    CHECK(leaders.size() == 1);
    // Pings and expiries go on; what was committed a moment ago may be under way.
    for (const sim::Server& server : bench.world.servers) CHECK(server.database.zxid + 3 >= bench.world.committed.zxid);
  }
}

TEST_CASE("ensemble: behind a partitioned follower two clients believe, until the follower gives up") {
  // Measured on real servers (tick 500 ms, syncLimit 6, session 1000 ms): the second client is notified 1.41 s
  // after the partition, and the first hears nothing until 3.00 s.
  scenario::Scenario scenario = ensemble(2, 3);
  for (scenario::ClientSpec& client : scenario.clients) {
    client.session_timeout_us = kSecond;
    client.job.work_us = 60 * kSecond;
  }
  scenario.clients[0].server = "zk1";
  scenario.clients[1].server = "zk3";  // the leader
  Bench bench(scenario);
  bench.run_until(2 * kSecond);
  REQUIRE(bench.client("A").belief == recipes::Belief::kHolding);
  REQUIRE(bench.client("B").belief == recipes::Belief::kWaiting);
  const TimeUs cut = bench.world.now_us;
  bench.run_until(cut);
  bench.interfere("partition zk1,A");
  REQUIRE(bench.run_while_not([&] { return bench.client("B").belief == recipes::Belief::kHolding; }));
  const TimeUs moved = bench.world.now_us - cut;
  CHECK(moved > kSecond - 500 * kMillisecond);
  CHECK(moved < 1410 * kMillisecond + 500 * kMillisecond);
  CHECK(bench.client("A").belief == recipes::Belief::kHolding);
  CHECK(bench.client("A").connection == trace::Connection::kConnected);
  REQUIRE(bench.run_while_not([&] { return bench.client("A").connection != trace::Connection::kConnected; }));
  const TimeUs noticed = bench.world.now_us - cut;
  CHECK(noticed > 3 * kSecond - 500 * kMillisecond);
  CHECK(noticed < 3 * kSecond + 500 * kMillisecond);
  CHECK(bench.trace.last().servers.at("zk1").role == trace::ServerRole::kLooking);
  CHECK_FALSE(bench.trace.last().servers.at("zk1").serving);
  // Only after the partition does A hear that its session is over.
  bench.run_until(cut + 20 * kSecond);
  CHECK(bench.client("A").connection == trace::Connection::kConnecting);
  bench.interfere("heal all");
  REQUIRE(bench.run_while_not([&] { return bench.client("A").connection == trace::Connection::kExpired; }));
}

TEST_CASE("ensemble: without a quorum nothing is served, and no session expires") {
  scenario::Scenario scenario = ensemble(2, 3);
  scenario.clients[0].server = "zk3";
  scenario.clients[1].server = "zk3";
  Bench bench(scenario);
  bench.run_until(2 * kSecond);
  bench.interfere("crash zk1");
  bench.interfere("crash zk2");
  bench.run_until(30 * kSecond);
  CHECK(bench.trace.last().servers.at("zk3").role == trace::ServerRole::kLooking);
  CHECK_FALSE(bench.trace.last().servers.at("zk3").serving);
  CHECK(bench.session_lives("A#1"));
  CHECK(bench.session_lives("B#1"));
  bench.interfere("restart zk2");
  REQUIRE(bench.run_while_not([&] { return bench.trace.last().servers.at("zk2").serving; }));
  CHECK(bench.trace.last().servers.at("zk3").epoch == 2);
}

// Four real servers of 3.8, cut in halves, with a client that tries to connect to those where the leader is: both its
// attempts are in the leader's log, and both end there again, before anybody commits them.
TEST_CASE("ensemble: a session times out even if its beginning waits for a quorum") {
  scenario::Scenario scenario = ensemble(1, 4);
  scenario.sync_limit = 14;
  scenario.clients[0].server = "zk3";
  scenario.clients[0].session_timeout_us = 3 * kSecond;
  Bench bench(scenario);
  bench.interfere("partition zk3,zk4,A");
  bench.run_until(6 * kSecond);
  std::string logged;
  for (const auto& txn : bench.world.servers[3].member->log.txns) logged += std::string(sim::what_of(*txn)) + " ";
  CHECK(logged == "createSession createSession closeSession closeSession ");
  CHECK(bench.world.committed.zxid < bench.world.servers[3].member->log.txns.front()->zxid);
}

TEST_CASE("ensemble: reads are served from a follower's own tree, and sync catches up with the leader") {
  scenario::Scenario scenario = ensemble(2, 3);
  scenario.clients[0].server = "zk1";
  scenario.clients[1].server = "zk3";
  scenario.clients[1].start_us = 1050 * kMillisecond;
  Bench bench(scenario);
  bench.run_until(kSecond);
  const zk::Zxid before = bench.world.committed.zxid;
  bench.interfere("hold zk3>zk1");
  bench.run_until(1200 * kMillisecond);
  CHECK(bench.world.committed.zxid >= before);
  const sim::Server& behind = bench.world.servers[0];
  CHECK(behind.database.zxid < bench.world.committed.zxid);
  CHECK(sim::is_serving(bench.world, 0));
  // A sync passes through the leader, and is answered after all that was committed before it.
  sim::Effects effects(bench.world, &bench.observer(), nullptr);
  const zk::Zxid at_sync = bench.world.committed.zxid;
  sim::submit(bench.world, 0, {.op = zk::Op::kSync, .path = "/"}, trace::kNoEvent, effects);
  bench.run_until(1300 * kMillisecond);
  bench.interfere("let go zk3>zk1");
  REQUIRE(bench.run_while_not([&] { return bench.world.processes[0].library.last_zxid >= at_sync; }));
}

TEST_CASE("ensemble: a server that is behind what a client has seen turns it away") {
  scenario::Scenario scenario = ensemble(1, 3);
  scenario.clients[0].server = "zk3";
  scenario.clients[0].job.work_us = 60 * kSecond;
  Bench bench(scenario);
  bench.interfere("cut zk3>zk1");  // zk1 goes on as it is, for a while
  bench.run_until(kSecond);
  REQUIRE(bench.client("A").belief == recipes::Belief::kHolding);
  REQUIRE(bench.world.servers[0].database.zxid < bench.world.processes[0].library.last_zxid);
  REQUIRE(sim::is_serving(bench.world, 0));
  sim::Effects effects(bench.world, &bench.observer(), nullptr);
  sim::Library& library = bench.world.processes[0].library;
  library.cursor = 3;  // Its list is zk3, zk1, zk2, and it steps over zk3.
  effects.send(sim::link_from_server(bench.world, 0, 2),
               {.kind = sim::PacketKind::kClose, .connection = library.connection}, trace::kNoEvent);
  REQUIRE(bench.run_while_not([&] { return library.server == 0 && library.state == sim::LibraryState::kHandshake; }));
  REQUIRE(bench.run_while_not([&] { return library.state != sim::LibraryState::kHandshake; }));
  CHECK(library.state == sim::LibraryState::kConnecting);
}

TEST_CASE("ensemble: a newer epoch beats a higher id, and who has led beats who has followed") {
  // As three servers of 3.8.0 voted: the followers of a leader that wrote nothing keep their last zxid.
  scenario::Scenario scenario = ensemble(1, 3);
  scenario.clients[0].start_us = 1000 * kSecond;
  Bench bench(scenario);
  const auto server = [&](const char* id) { return sim::project(bench.world).servers.at(id); };
  const auto wait_for = [&](const char* id, trace::ServerRole role) {
    return bench.run_while_not([&] { return server(id).role == role && server(id).serving; });
  };
  bench.run_until(kSecond);
  REQUIRE(server("zk3").role == trace::ServerRole::kLeading);
  const zk::Zxid before = server("zk1").zxid;
  bench.interfere("pause zk3");
  REQUIRE(wait_for("zk2", trace::ServerRole::kLeading));
  REQUIRE(wait_for("zk1", trace::ServerRole::kFollowing));
  CHECK(server("zk1").epoch == 2);
  CHECK(server("zk1").zxid == before);
  CHECK(server("zk2").zxid == zk::Zxid{2} << 32);
  bench.interfere("crash zk2");
  bench.interfere("resume zk3");
  REQUIRE(wait_for("zk3", trace::ServerRole::kFollowing));
  CHECK(server("zk3").leader == "zk1");  // Its epoch is 2, and zk3's is 1.
  CHECK(server("zk1").zxid == zk::Zxid{3} << 32);
  bench.interfere("pause zk3");
  REQUIRE(bench.run_while_not([&] { return server("zk1").role == trace::ServerRole::kLooking; }));
  bench.interfere("resume zk3");
  REQUIRE(wait_for("zk3", trace::ServerRole::kFollowing));
  CHECK(server("zk3").leader == "zk1");  // Both are in epoch 3.
}
