// Looking at lock directories: what is made of names and of what servers tell, and that nothing but reads leaves.
#include <poll.h>
#include <sys/socket.h>

#include <atomic>
#include <mutex>
#include <set>
#include <sstream>
#include <thread>

#include "live/system/folder.h"
#include "live/system/monotonic.h"
#include "live/system/printable.h"
#include "live/zookeeper/ensemble.h"
#include "live/zookeeper/greeting.h"
#include "live/zookeeper/jute.h"
#include "live/zookeeper/servers.h"
#include "recipes/queue.h"
#include "live/scenarios.h"
#include "support/catch.h"
#include "watch/lock_tree.h"
#include "watch/lock_watch.h"
#include "watch/watch_words.h"

using namespace lockstep;
using namespace lockstep::live;
using lockstep::live_tests::Scratch;

namespace {

const std::string kGuid = "_c_8d3ca1f0-52b1-9e04-77aa-0c5b1e9d2f46";

// ---- A directory without servers -----------------------------------------------------------------

/// Nodes with these names, each of a session of its own: 1, 2, ...
LockDirectory directory_with(const std::vector<std::string>& names, int64_t created_ms = 0) {
  LockDirectory directory = {.path = "/locks", .presence = Presence::kThere};
  zk::SessionId session = 0;
  for (const std::string& name : names) {
    directory.nodes[name].stat = zk::Stat{.ctime = created_ms, .ephemeral_owner = ++session};
  }
  return directory;
}

ServerWords words_of(const std::set<zk::SessionId>& connected) {
  ServerWords words;
  words.servers = {{.sessions = true, .watches = true}};
  words.told_ms = 1'000'000'000;
  for (const zk::SessionId session : connected) words.sessions[session] = {.host = "10.0.0.1", .timeout_ms = 10'000};
  return words;
}

std::vector<Advice> advice_for(const LockDirectory& directory, const ServerWords& words, int64_t now_ms) {
  std::vector<Advice> all;
  for (const Finding& one : findings_of(directory, queue_of(directory), words, now_ms)) all.push_back(one.advice);
  return all;
}

// ---- A server, and somebody who makes nodes on it ------------------------------------------------

class Lane {
 public:
  explicit Lane(const std::string& connect) : session_({.connect = connect}) { REQUIRE(session_.open().empty()); }

  zk::Reply ask(const zk::Request& request) {
    zk::Reply reply;
    REQUIRE(call(session_, request, 10 * kSecond, reply));
    return reply;
  }
  std::string make(const std::string& path, zk::CreateMode mode, const std::string& data = "",
                   const std::vector<zk::Acl>& acl = {}) {
    const zk::Reply reply = ask({.op = zk::Op::kCreate, .path = path, .data = data, .mode = mode, .acl = acl});
    REQUIRE(reply.error == zk::Error::kOk);
    return reply.path;
  }

 private:
  ZookeeperSession session_;
};

struct Server {
  Scratch scratch;
  scenario::Result<Folder> folder = Folder::make();
  scenario::Result<Servers> servers = Servers::start({.folder = folder.value().path()});
  std::string connect = servers.value().connect_string();
};

ConnectString servers_at(const std::string& connect) { return connect_string_of(connect, "CONNECT").value(); }

std::string hexadecimal_of(zk::SessionId session) {
  std::ostringstream text;
  text << "0x" << std::hex << session;
  return text.str();
}

/// Lets it work until `condition`; false if that did not come about in twenty seconds.
template <class Condition>
bool works_until(LockWatch& watch, Condition condition) {
  const TimeUs until = monotonic_us() + 20 * kSecond;
  while (monotonic_us() < until) {
    watch.work();
    if (condition()) return true;
    wait_for(watch.wake(), POLLIN, monotonic_us() + std::min<TimeUs>(watch.patience_us(), 50 * kMillisecond));
  }
  return false;
}

// ---- A relay that writes down what is asked ------------------------------------------------------

/// Passes every connection on to a server, and keeps the type of each request, or the four-letter word.
class RequestRelay {
 public:
  explicit RequestRelay(const Address& server) : server_(server), listening_(listen_on_free_port(port_)) {
    thread_ = std::thread([this] { accept_all(); });
  }
  ~RequestRelay() {
    ended_ = true;
    thread_.join();
    for (std::thread& one : connections_) one.join();
  }

  std::string connect() const { return "127.0.0.1:" + std::to_string(port_); }
  /// Bytes stay where they are while it is cut.
  void cut(bool now) { cut_ = now; }
  std::vector<std::string> asked() {
    const std::lock_guard lock(mutex_);
    return asked_;
  }

 private:
  void accept_all() {
    while (!ended_) {
      if (!wait_for(listening_.get(), POLLIN, monotonic_us() + 20 * kMillisecond)) continue;
      const int peer = accept4(listening_.get(), nullptr, nullptr, SOCK_CLOEXEC);
      connections_.emplace_back([this, peer] { pass(Descriptor(peer)); });
    }
  }

  void pass(Descriptor client) {
    std::string why;
    const Descriptor server = connect_to(server_, kSecond, why);
    std::string asked;
    bool greeted = false;
    char bytes[1 << 16];
    while (!ended_) {
      pollfd ends[] = {{client.get(), POLLIN, 0}, {server.get(), POLLIN, 0}};
      poll(ends, 2, 20);
      if (cut_) continue;
      for (int from = 0; from < 2; ++from) {
        if (ends[from].revents == 0) continue;
        const ssize_t count = recv(ends[from].fd, bytes, sizeof bytes, 0);
        if (count <= 0) return;
        if (from == 0) {
          asked.append(bytes, static_cast<size_t>(count));
          take_requests(asked, greeted);
        }
        send(ends[1 - from].fd, bytes, static_cast<size_t>(count), MSG_NOSIGNAL);
      }
    }
  }

  void take_requests(std::string& bytes, bool& greeted) {
    const std::lock_guard lock(mutex_);
    if (!greeted && bytes.size() == 4 && bytes[0] != '\0') {
      asked_.push_back(bytes);
      bytes.clear();
    }
    while (bytes.size() >= 4) {
      JuteReader in(bytes);
      const size_t length = 4 + static_cast<size_t>(in.i32());
      if (bytes.size() < length) return;
      in.i32();  // xid
      asked_.push_back(greeted ? std::to_string(in.i32()) : "session");
      greeted = true;
      bytes.erase(0, length);
    }
  }

  Address server_;
  uint16_t port_ = 0;
  Descriptor listening_;
  std::atomic<bool> ended_ = false;
  std::atomic<bool> cut_ = false;
  std::mutex mutex_;
  std::vector<std::string> asked_;
  std::vector<std::thread> connections_;
  std::thread thread_;
};

size_t count_of(const std::vector<std::string>& asked, const std::string& one) {
  return static_cast<size_t>(std::count(asked.begin(), asked.end(), one));
}

// ZooDefs.OpCode
constexpr const char* kExists = "3";
constexpr const char* kGetChildren2 = "12";

}  // namespace

TEST_CASE("what others have written is harmless on a terminal, and bounded") {
  CHECK(printable("lock-0000000001", 40) == "lock-0000000001");
  CHECK(printable("锁 é Ω", 40) == "锁 é Ω");
  CHECK(printable("\x1b]0;mine\x07", 40) == "\\x1b]0;mine\\x07");
  CHECK(printable("a\nb\\n\x7f", 40) == "a\\x0ab\\\\n\\x7f");
  CHECK(printable("\xc2\x9b"
                  "2J",
                  40) == "\\u{009b}2J");                        // the same as ESC [, in one character
  CHECK(printable("\u202egnp.exe", 40) == "\\u{202e}gnp.exe");  // turns the direction
  CHECK(printable("a\u200b\u0301\U0001f600", 60) == "a\\u{200b}\\u{0301}\\u{1f600}");
  CHECK(printable("\xff\xc0\xaf\xed\xa0\x80", 40) == "\\xff\\xc0\\xaf\\xed\\xa0\\x80");
  CHECK(printable("\xe9\x94", 40) == "\\xe9\\x94");  // cut off
  CHECK(printable("abcdefghijklmnop", 9) == "abcd…mnop");
  const std::string longest = printable(std::string(1 << 20, '\x1b') + "end", 40);
  CHECK(longest.size() < 60);
  CHECK(longest.ends_with("end"));
  for (const char c : longest) CHECK(c != '\x1b');
}

TEST_CASE("whose lock it is, by the names") {
  CHECK(maker_of(kGuid + "-lock-0000000001") == LockMaker::kCuratorLock);
  CHECK(maker_of(kGuid + "-latch-0000000001") == LockMaker::kCuratorLatch);
  CHECK(maker_of(kGuid + "-__WRIT__0000000001") == LockMaker::kCuratorReadWrite);
  CHECK(maker_of(kGuid + "-lease-0000000001") == LockMaker::kCuratorLease);
  CHECK(maker_of("395a6104616d49988acffeb981706e96__lock__0000000000") == LockMaker::kKazoo);
  CHECK(maker_of("x-10000f677410001-0000000000") == LockMaker::kZooKeeperRecipes);
  CHECK(maker_of("lock-0000000000") == LockMaker::kUnknown);
  CHECK(maker_of("") == LockMaker::kUnknown);
}

TEST_CASE("a queue is in the order of its numbers, whoever made the names") {
  const LockDirectory directory =
      directory_with({"b-lock-0000000002", "z-lock-0000000001", "a-lock-0000000010", "config"});
  const LockQueue queue = queue_of(directory);
  REQUIRE(queue.places.size() == 4);
  CHECK(queue.places[0].name == "z-lock-0000000001");
  CHECK(queue.places[0].state == PlaceState::kHolds);
  CHECK(queue.places[2].name == "a-lock-0000000010");
  CHECK(queue.places[2].behind == 1u);
  CHECK(queue.places[3].state == PlaceState::kOutside);
  CHECK(queue.holders == 1);
  CHECK(queue.waiting == 2);
}

TEST_CASE("readers share, and wait for the writer before them, as the recipes have it") {
  std::vector<std::string> names;
  for (const char* kind : {"READ", "READ", "WRIT", "READ", "READ", "WRIT", "WRIT", "READ"}) {
    names.push_back(kGuid + "-__" + kind + "__" + zk::sequence_suffix(static_cast<int32_t>(names.size())));
  }
  const LockQueue queue = queue_of(directory_with(names));
  CHECK(queue.holders == 2);
  for (size_t i = 0; i < names.size(); ++i) {
    CAPTURE(i);
    CHECK(queue.places[i].behind == recipes::blocker_of(names, i));
  }
}

TEST_CASE("what whoever is on call should know") {
  const std::vector<std::string> names = {kGuid + "-lock-0000000001", kGuid + "-lock-0000000002"};
  LockDirectory directory = directory_with(names, 1000);
  const ServerWords words = words_of({1, 2});
  using Advices = std::vector<Advice>;
  CHECK(advice_for(directory, words, 1000 + kHeldLongMs - 1).empty());
  CHECK(advice_for(directory, words, 1000 + kHeldLongMs) == Advices{Advice::kHeldLong});

  SECTION("a long hold can be a blocked thread or a leaked node") {
    const LockQueue queue = queue_of(directory);
    const Finding finding = findings_of(directory, queue, words, 1000 + kHeldLongMs).at(0);
    const std::string text = advice_text(finding, directory, queue, trace::Language::kEn);
    for (const char* part : {"blocked", "leaked", "thread dump"}) CHECK(text.find(part) != std::string::npos);
  }
  SECTION("nobody waits: it may hold as long as it likes") {
    CHECK(advice_for(directory_with({names[0]}), words, 10 * kHeldLongMs).empty());
  }
  SECTION("a long-serving leader gets no hang warning") {
    for (const std::string& prefix : std::vector<std::string>{"_c_1-latch-", "zlock#1#", "json.info_", "1-solr-n_"}) {
      const LockDirectory election = directory_with({prefix + "0000000001", prefix + "0000000002"});
      CHECK(advice_for(election, words, 10 * kHeldLongMs).empty());
      CHECK(advice_for(election, words_of({2}), 10 * kHeldLongMs) == Advices{Advice::kAway});
    }
  }
  SECTION("the holder is silent for half of its session's time") {
    ServerWords silent = words;
    silent.sessions[1].silent_ms = 4999;
    CHECK(advice_for(directory, silent, 5000).empty());
    silent.sessions[1].silent_ms = 5000;
    CHECK(advice_for(directory, silent, 5000) == Advices{Advice::kSilent});
  }
  SECTION("the holder is connected nowhere, if all servers have told") {
    ServerWords away = words_of({2});
    CHECK(advice_for(directory, away, 9000) == Advices{Advice::kAway});
    away.servers.emplace_back();
    CHECK(advice_for(directory, away, 9000).empty());
  }
  SECTION("a first node without a session never goes") {
    directory.nodes[names[0]].stat->ephemeral_owner = 0;
    CHECK(advice_for(directory, words, 2000) == Advices{Advice::kNoOwner});
  }
  SECTION("a session that waits for itself") {
    directory.nodes[names[1]].stat->ephemeral_owner = 1;
    CHECK(advice_for(directory, words, 1000 + kHeldLongMs) == Advices{Advice::kHeldLong, Advice::kOneSession});
  }
  SECTION("recipes that do not see each other") {
    const LockDirectory mixed = directory_with({names[0], "395a6104616d49988acffeb981706e96__lock__0000000003"}, 1000);
    CHECK(advice_for(mixed, words, 2000) == Advices{Advice::kMixedNames});
  }
  SECTION("numbers that end") {
    const LockDirectory late = directory_with({kGuid + "-lock-2147483000"}, 1000);
    CHECK(advice_for(late, words, 2000) == Advices{Advice::kNumbersEnd});
  }
  SECTION("a waiter that watches nothing, in three looks") {
    ServerWords watched = words;
    const LockQueue queue = queue_of(directory);
    watched.watchers["/shop/locks/" + names[0]] = {2};
    for (int look = 0; look < 4; ++look) count_unwatched(directory, queue, watched, "/shop");
    CHECK(advice_for(directory, words, 2000).empty());
    for (int look = 0; look < 3; ++look) {
      CHECK(advice_for(directory, words, 2000).empty());
      count_unwatched(directory, queue, words, "/shop");
    }
    CHECK(advice_for(directory, words, 2000) == Advices{Advice::kNotWoken});
  }
}

TEST_CASE("what a server answers to cons and wchp is understood") {
  ServerWords words;
  take_cons(
      " /127.0.0.1:57046[0](queued=0,recved=1,sent=0)\n"
      " /10.0.0.7:57006[1](queued=0,recved=8,sent=8,sid=0x10000f677410000,lop=GETC,est=1797621877164,to=4000,"
      "lcxid=0x7,lzxid=0x5,lresp=16159588,llat=8,minlat=0,avglat=8,maxlat=30)\n"
      " /0:0:0:0:0:0:0:1:57018[1](queued=0,recved=5,sent=5,sid=0xf0000f677410001,lop=GETD,est=1797621877210,to=4000,"
      "lcxid=0x4,lzxid=0x6,lresp=16159604,llat=4,minlat=0,avglat=1,maxlat=4)\n"
      " /10.0.0.9:1[1](queued=0,recved=5,sent=5,sid=0x1000",
      0, words);
  REQUIRE(words.sessions.size() == 2);
  const ToldSession& first = words.sessions.at(0x10000f677410000);
  CHECK(first.host == "10.0.0.7");
  CHECK(first.silent_ms == 16);
  CHECK(first.timeout_ms == 4000);
  CHECK(first.established_ms == 1797621877164);
  CHECK(words.sessions.at(0xf0000f677410001).host == "0:0:0:0:0:0:0:1");
  take_wchp("/locks/a-0000000001\n\t0x10000f677410000\n\t0x2\n/b\n\t0x3\n", words);
  CHECK(words.watchers.at("/locks/a-0000000001") == std::vector<zk::SessionId>{0x10000f677410000, 2});
}

TEST_CASE("connect strings with a chroot") {
  const auto connect = connect_string_of("zk1:2181,zk2/shop/eu", "CONNECT");
  REQUIRE(connect.ok());
  CHECK(connect.value().servers == std::vector<Address>{{"zk1", 2181}, {"zk2", 2181}});
  CHECK(connect.value().chroot == "/shop/eu");
  CHECK(connect_string_of("zk1:1/", "CONNECT").value().chroot.empty());
  CHECK_FALSE(connect_string_of("zk1:1/a//b", "CONNECT").ok());
}

TEST_CASE("nothing but reads leaves us, each node is asked for once, and no faster than promised", "[live]") {
  Server server;
  Lane lane(server.connect);
  lane.make("/crowd", zk::CreateMode::kPersistent);
  constexpr int kNodes = 2000;
  for (int i = 0; i < kNodes; i += 100) {
    zk::Request batch = {.op = zk::Op::kMulti};
    for (int k = 0; k < 100; ++k) {
      batch.ops.push_back(
          {.op = zk::Op::kCreate, .path = "/crowd/" + kGuid + "-lock-", .mode = zk::CreateMode::kEphemeralSequential});
    }
    REQUIRE(lane.ask(batch).error == zk::Error::kOk);
  }
  RequestRelay relay(server.servers.value().address(0));
  {
    LockWatch watch(
        {.connect = servers_at(relay.connect()), .paths = {"/crowd", "/later"}, .credentials = "anna:secret"});
    REQUIRE(watch.open().empty());
    const TimeUs began = monotonic_us();
    REQUIRE(works_until(watch, [&] { return watch.complete(); }));
    CHECK(monotonic_us() - began > (kNodes - 50) * kSecond / kRequestsPerSecond);
    CHECK(watch.queue(0).places.size() == kNodes);
    CHECK(watch.directory(1).presence == Presence::kAbsent);

    // One comes: one listing, one Stat.
    const size_t asked = count_of(relay.asked(), kExists);
    const size_t listed = count_of(relay.asked(), kGetChildren2);
    lane.make("/crowd/" + kGuid + "-lock-", zk::CreateMode::kEphemeralSequential);
    REQUIRE(works_until(watch, [&] { return watch.queue(0).places.size() == kNodes + 1 && watch.complete(); }));
    CHECK(count_of(relay.asked(), kExists) == asked + 1);
    CHECK(count_of(relay.asked(), kGetChildren2) == listed + 1);

    lane.make("/later", zk::CreateMode::kPersistent);
    CHECK(works_until(watch, [&] { return watch.directory(1).presence == Presence::kThere; }));
  }
  // And who looks for locks: one that says whose it is, and one that has to be asked for its session.
  lane.make("/later/lock-", zk::CreateMode::kEphemeralSequential);
  const auto found = find_locks({.connect = servers_at(relay.connect()), .credentials = "anna:secret"});
  REQUIRE(found);
  REQUIRE(found.value().locks.size() == 2);
  CHECK(found.value().locks[1].path == "/later");
  // exists, getData, getChildren2, ping, auth, closeSession; and what a session begins with.
  const std::set<std::string> allowed = {kExists,   "4",    kGetChildren2, "11",   "100", "-11",
                                         "session", "conf", "cons",        "wchs", "wchp", "srvr"};
  std::set<std::string> seen;
  for (const std::string& one : relay.asked()) {
    if (seen.insert(one).second) {
      CAPTURE(one);
      CHECK(allowed.count(one) == 1);
    }
  }
  CHECK(seen.count("cons") + seen.count("4") + seen.count("100") + seen.count("-11") == 4);
}

TEST_CASE("a cycle is reported only if its nodes are found again", "[live]") {
  Server server;
  Lane first(server.connect);
  Lane second(server.connect);
  const auto join = [](Lane& lane, const std::string& lock) {
    return lane.make(lock + "/lock-", zk::CreateMode::kEphemeralSequential);
  };
  for (const char* lock : {"/a", "/b"}) first.make(lock, zk::CreateMode::kPersistent);
  join(first, "/a");
  join(second, "/b");
  join(first, "/b");
  const std::string last = join(second, "/a");
  LockWatch watch({.connect = servers_at(server.connect), .paths = {"/a", "/b"}});
  REQUIRE(watch.open().empty());
  REQUIRE(works_until(watch, [&] { return watch.complete(); }));
  CHECK(watch.queue(0).waiting + watch.queue(1).waiting == 2);
  CHECK(watch.deadlocks().empty());

  REQUIRE(second.ask({.op = zk::Op::kDelete, .path = last}).error == zk::Error::kOk);
  REQUIRE(works_until(watch, [&] { return watch.checked_deadlocks() || !watch.deadlocks().empty(); }));
  CHECK(watch.deadlocks().empty());
}

TEST_CASE("who is connected nowhere can be told by a whole ensemble only", "[live]") {
  const Scratch scratch;
  auto folder = Folder::make();
  REQUIRE(folder.ok());
  auto servers = Servers::start({.count = 2, .folder = folder.value().path()});
  REQUIRE(servers.ok());
  const Address first = servers.value().address(0);
  CHECK(ask_servers({first, servers.value().address(1)}, kSecond).tells_all_sessions());
  CHECK_FALSE(ask_servers({first}, kSecond).tells_all_sessions());
}

TEST_CASE("a directory that only some may read, and nobody may write, is shown to those who have the password",
          "[live]") {
  Server server;
  Lane lane(server.connect);
  // The digest of anna:secret, as ZooKeeper's DigestAuthenticationProvider makes it.
  const std::vector<zk::Acl> readable = {{zk::kPermRead, {"digest", "anna:Wap/fLaD11BLJBT+7fkDcVxaT7c="}}};
  lane.make("/vault", zk::CreateMode::kPersistent);
  const std::string node =
      lane.make("/vault/" + kGuid + "-lock-", zk::CreateMode::kEphemeralSequential, "host-7", readable);
  REQUIRE(lane.ask({.op = zk::Op::kSetAcl, .path = "/vault", .acl = readable}).error == zk::Error::kOk);

  LockWatch stranger({.connect = servers_at(server.connect), .paths = {"/vault"}});
  REQUIRE(stranger.open().empty());
  REQUIRE(works_until(stranger, [&] { return stranger.complete(); }));
  CHECK(stranger.directory(0).presence == Presence::kForbidden);

  LockWatch anna({.connect = servers_at(server.connect), .paths = {"/vault"}, .credentials = "anna:secret"});
  REQUIRE(anna.open().empty());
  REQUIRE(works_until(anna, [&] { return anna.complete(); }));
  REQUIRE(anna.queue(0).places.size() == 1);
  CHECK("/vault/" + anna.queue(0).places[0].name == node);
  CHECK(anna.directory(0).nodes.begin()->second.data == "host-7");
}

TEST_CASE("a lost connection and an expired session are told, and it goes on", "[live]") {
  Server server;
  Lane lane(server.connect);
  lane.make("/locks", zk::CreateMode::kPersistent);
  lane.make("/locks/" + kGuid + "-lock-", zk::CreateMode::kEphemeralSequential);
  RequestRelay relay(server.servers.value().address(0));
  LockWatch watch({.connect = servers_at(relay.connect()), .paths = {"/locks"}, .timeout_us = kSecond});
  REQUIRE(watch.open().empty());
  REQUIRE(works_until(watch, [&] { return watch.complete(); }));
  const zk::SessionId before = watch.session();

  relay.cut(true);
  REQUIRE(works_until(watch, [&] { return watch.link() == LinkState::kLost; }));
  CHECK(watch.queue(0).places.size() == 1);  // as it was
  lane.make("/locks/" + kGuid + "-lock-", zk::CreateMode::kEphemeralSequential);
  REQUIRE(lockstep::live_tests::soon([&] {
    return four_letter_word(server.servers.value().address(0), "dump", kSecond).find(hexadecimal_of(before)) ==
           std::string::npos;
  }));
  relay.cut(false);
  CHECK(works_until(watch, [&] { return watch.queue(0).places.size() == 2; }));
  CHECK(watch.expiries() == 1);
  CHECK(watch.session_loss());
  CHECK(watch.session_loss() != SessionLoss::kDataReset);
  CHECK(watch.session() != before);
  lane.make("/locks/" + kGuid + "-lock-", zk::CreateMode::kEphemeralSequential);
  CHECK(works_until(watch, [&] { return watch.queue(0).places.size() == 3; }));
}

TEST_CASE("a session that no server accepts is replaced after its timeout", "[live]") {
  Server server;
  Lane(server.connect).make("/locks", zk::CreateMode::kPersistent);
  RequestRelay relay(server.servers.value().address(0));
  LockWatch watch({.connect = servers_at(relay.connect()), .paths = {"/locks"}, .timeout_us = kSecond});
  REQUIRE(watch.open().empty());
  REQUIRE(works_until(watch, [&] { return watch.complete(); }));
  relay.cut(true);
  REQUIRE(works_until(watch, [&] { return watch.expiries() == 1; }));
  relay.cut(false);
  REQUIRE(works_until(watch, [&] { return watch.link() == LinkState::kConnected && watch.complete(); }));
  CHECK(watch.session_loss() == SessionLoss::kTimedOut);
}
