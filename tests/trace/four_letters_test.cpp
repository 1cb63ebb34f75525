// What servers answer, held against what three servers of 3.8 have printed for the same nodes, sessions and watches. What a
// trace does not know was taken out of that: latencies, bytes, addresses.
#include "trace/metrics/four_letters.h"

#include "support/catch.h"

using namespace lockstep;
using namespace lockstep::trace;

namespace {

const std::string kNode = "/locks/stock/lock-000000000";
constexpr int64_t kSessions[] = {0x1000018e41d0000, 0x2000018e4160000, 0x3000018e47d0000};
const std::string kNames[] = {"A#1", "B#1", "C#1"};

/// Three clients, each on a server of its own, with a node each. B watches A's, C watches B's and the children.
Snapshot queue_of_three() {
  Snapshot snapshot;
  for (const char* path : {"/", "/locks", "/locks/stock"}) snapshot.znodes[path];
  for (size_t i = 0; i < 3; ++i) {
    snapshot.sessions[kNames[i]] = {.client = kNames[i].substr(0, 1),
                                    .session_id = kSessions[i],
                                    .timeout_us = 6 * kSecond,
                                    .expires_us = 8 * kSecond,
                                    .server = "zk" + std::to_string(i + 1)};
    ZnodeRow& node = snapshot.znodes[kNode + std::to_string(i)];
    node.owner = kNames[i];
    node.stat.ephemeral_owner = kSessions[i];
    snapshot.servers["zk" + std::to_string(i + 1)] = {
        .role = i == 2 ? ServerRole::kLeading : ServerRole::kFollowing, .zxid = 0x100000008, .leader = "zk3"};
  }
  snapshot.watches["b"] = {"B#1", WatchTable::kData, kNode + "0", "zk2"};
  snapshot.watches["c"] = {"C#1", WatchTable::kData, kNode + "1", "zk3"};
  snapshot.watches["d"] = {"C#1", WatchTable::kChildren, "/locks/stock", "zk3"};
  return snapshot;
}

Header three_servers() {
  Header header;
  header.scenario.servers = {{"zk1"}, {"zk2"}, {"zk3"}};
  return header;
}

std::string ask(FourLetters word, const std::string& server, const Snapshot& snapshot = queue_of_three()) {
  return answer_to(word, Trace(three_servers(), snapshot), kNoEvent, server, ServerReport::kSimplified);
}

const std::string kEphemerals =
    "ephemeral nodes dump:\nSessions with Ephemerals (3):\n"
    "0x1000018e41d0000:\n\t/locks/stock/lock-0000000000\n"
    "0x2000018e4160000:\n\t/locks/stock/lock-0000000001\n"
    "0x3000018e47d0000:\n\t/locks/stock/lock-0000000002\n";

}  // namespace

TEST_CASE("a follower knows which sessions there are, the leader also when each will expire") {
  CHECK(ask(FourLetters::kDump, "zk1") ==
        "SessionTracker dump:\nGlobal Sessions(3):\n0x1000018e41d0000\t6000ms\n0x2000018e4160000\t6000ms\n"
        "0x3000018e47d0000\t6000ms\n" +
            kEphemerals);
  CHECK(ask(FourLetters::kDump, "zk3") ==
        "SessionTracker dump:\nSession Sets (1)/(3):\n3 expire at 8.000 s:\n\t0x1000018e41d0000\n"
        "\t0x2000018e4160000\n\t0x3000018e47d0000\n" +
            kEphemerals);
}

TEST_CASE("each server tells of its own watches, and wchp of those on data only") {
  CHECK(ask(FourLetters::kWchp, "zk1") == "\n");
  CHECK(ask(FourLetters::kWchp, "zk2") == "/locks/stock/lock-0000000000\n\t0x2000018e4160000\n\n");
  CHECK(ask(FourLetters::kWchp, "zk3") == "/locks/stock/lock-0000000001\n\t0x3000018e47d0000\n\n");
  CHECK(ask(FourLetters::kMntr, "zk3").find("zk_watch_count\t2\n") != std::string::npos);
}

TEST_CASE("cons counts packets, and names what was answered last") {
  Trace trace(three_servers(), queue_of_three());
  const auto pass = [&](TimeUs time, EventKind kind, const std::string& what) {
    trace.append({.time_us = time, .lane = "zk1", .kind = kind, .data = {.what = what, .peer = "A", .session = "A#1"}},
                 queue_of_three());
    return answer_to(FourLetters::kCons, trace, trace.size() - 1, "zk1", ServerReport::kSimplified);
  };
  pass(5 * kMillisecond, EventKind::kArrived, "connect");
  const std::string rest = ",est=5,to=6000,lzxid=0x100000008,lresp=";
  const std::string sid = ",sid=0x1000018e41d0000,lop=";
  CHECK(pass(9 * kMillisecond, EventKind::kSent, "connected") ==
        " /A(recved=1,sent=1" + sid + "SESS" + rest + "9)\n\n");
  pass(20 * kMillisecond, EventKind::kArrived, "create");
  CHECK(pass(21 * kMillisecond, EventKind::kSent, "create ok") ==
        " /A(recved=2,sent=2" + sid + "CREA" + rest + "21)\n\n");
  // An event answers nothing; a write that fails has no name.
  CHECK(pass(30 * kMillisecond, EventKind::kSent, "NodeDeleted") ==
        " /A(recved=2,sent=3" + sid + "CREA" + rest + "21)\n\n");
  pass(40 * kMillisecond, EventKind::kArrived, "delete");
  CHECK(pass(41 * kMillisecond, EventKind::kSent, "delete NoNode") ==
        " /A(recved=3,sent=4" + sid + "NA" + rest + "41)\n\n");
  CHECK(pass(50 * kMillisecond, EventKind::kConnectionClosed, "") == "\n");
}

TEST_CASE("a server that does not serve says no more than that") {
  Snapshot snapshot = queue_of_three();
  snapshot.servers["zk1"].serving = false;
  snapshot.servers["zk2"].process = Process::kCrashed;
  CHECK(ask(FourLetters::kMntr, "zk1", snapshot) == "This ZooKeeper instance is not currently serving requests\n");
  CHECK(ask(FourLetters::kMntr, "zk2", snapshot) == "Connection refused\n");
}

TEST_CASE("who is behind answers by what it has applied") {
  Trace trace(three_servers(), queue_of_three());
  Snapshot later = queue_of_three();
  later.znodes.erase(kNode + "0");
  later.servers["zk2"].zxid = later.servers["zk3"].zxid = 0x100000009;
  trace.append(
      {.time_us = 1, .lane = "zk3", .kind = EventKind::kCommitted, .data = {.what = "delete", .zxid = 0x100000009}},
      later);
  const auto holds_first = [&](const std::string& server) {
    const std::string dump = answer_to(FourLetters::kDump, trace, 0, server, ServerReport::kSimplified);
    return dump.find(kNode + "0") != std::string::npos;
  };
  CHECK(holds_first("zk1"));
  CHECK_FALSE(holds_first("zk2"));
  CHECK_FALSE(holds_first("zk3"));
}
