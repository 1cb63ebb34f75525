// `lockstep watch` as somebody calls it: what it prints, how it ends, and what it refuses.
#include "cli/process.h"
#include "cli/terminal.h"

#if LOCKSTEP_WITH_LIVE
#include <signal.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "live/system/folder.h"
#include "live/zookeeper/ensemble.h"
#include "live/zookeeper/servers.h"
#include "support/catch.h"

using namespace lockstep;
using namespace lockstep::cli_tests;
using Catch::Matchers::Contains;
using Catch::Matchers::StartsWith;
using nlohmann::json;

namespace {

const std::string kNode = "_c_8d3ca1f0-52b1-9e04-77aa-0c5b1e9d2f46-lock-";

/// A server with a chroot /shop, in which two clients queue for /locks; what they have written is hostile.
class Shop {
 public:
  Shop() : first_({.connect = connect()}), second_({.connect = connect()}) {
    REQUIRE(first_.open().empty());
    REQUIRE(second_.open().empty());
    for (const char* path : {"/shop", "/shop/locks"}) make(first_, path, "", zk::CreateMode::kPersistent);
    holder_ = make(first_, "/shop/locks/" + kNode, "\x1b]0;mine\x07\x1b[2J\xff");
    waiter_ = make(second_, "/shop/locks/" + kNode, std::string(1000 * 1000, '\x1b'));
  }

  std::string connect() const { return servers_.value().connect_string(); }
  const std::string& holder() const { return holder_; }
  const std::string& waiter() const { return waiter_; }
  /// A lock directory that only anna may read, whose password is "secret", and nobody may write.
  void add_vault() {
    make(first_, "/shop/vault", "", zk::CreateMode::kPersistent);
    const std::vector<zk::Acl> anna = {{zk::kPermRead, {"digest", "anna:Wap/fLaD11BLJBT+7fkDcVxaT7c="}}};
    zk::Reply reply;
    REQUIRE(live::call(first_, {.op = zk::Op::kSetAcl, .path = "/shop/vault", .acl = anna}, 10 * kSecond, reply));
    REQUIRE(reply.error == zk::Error::kOk);
  }
  /// A lock whose names tell of nobody, and tasks that are numbered, too.
  void add_others() {
    for (const char* path : {"/odd", "/jobs"}) make(first_, path, "", zk::CreateMode::kPersistent);
    make(first_, "/odd/lock-", "host-7");
    make(first_, "/jobs/task-", "", zk::CreateMode::kPersistentSequential);
  }
  void release() {
    zk::Reply reply;
    REQUIRE(live::call(first_, {.op = zk::Op::kDelete, .path = "/shop/locks/" + holder_}, 10 * kSecond, reply));
  }

 private:
  static std::string make(live::ZookeeperSession& session, const std::string& path, const std::string& data,
                          zk::CreateMode mode = zk::CreateMode::kEphemeralSequential) {
    zk::Reply reply;
    REQUIRE(
        live::call(session, {.op = zk::Op::kCreate, .path = path, .data = data, .mode = mode}, 10 * kSecond, reply));
    REQUIRE(reply.error == zk::Error::kOk);
    return std::string(zk::name_in(reply.path));
  }

  scenario::Result<live::Folder> folder_ = live::Folder::make();
  scenario::Result<live::Servers> servers_ = live::Servers::start({.folder = folder_.value().path()});
  live::ZookeeperSession first_;
  live::ZookeeperSession second_;
  std::string holder_;
  std::string waiter_;
};

}  // namespace

TEST_CASE("watch: one look as JSON, as text, and in place until Ctrl-C, nothing hostile reaches the terminal", "[live]") {
  Shop shop;
  const std::string connect = shop.connect() + "/shop";

  const Outcome once = run({"watch", connect, "/locks", "/none", "--once", "--format", "json", "--lang", "en"});
  INFO(once.err);
  REQUIRE(once.code == 0);
  CHECK(once.err.empty());
  CHECK(std::all_of(once.out.begin(), once.out.end(), [](char c) { return (c >= ' ' && c < 127) || c == '\n'; }));
  const json seen = json::parse(once.out);
  CHECK(seen["clock"] == "server");
  CHECK(seen["not_told"].empty());
  CHECK(seen["directories"][1]["state"] == "absent");
  const json& locks = seen["directories"][0];
  CHECK(locks["path"] == "/locks");
  CHECK(locks["made_by"] == "curator-lock");
  CHECK(locks["holding"] == 1);
  CHECK(locks["waiting"] == 1);
  const json& nodes = locks["nodes"];
  REQUIRE(nodes.size() == 2);
  CHECK(nodes[0]["name"] == shop.holder());
  CHECK(nodes[0]["state"] == "holds");
  CHECK(nodes[0]["host"] == "127.0.0.1");
  CHECK(nodes[1]["behind"] == shop.holder());
  CHECK(nodes[1]["data_length"] == 1000 * 1000);
  CHECK_FALSE(nodes[1].contains("data"));
  CHECK(seen["time_ms"].get<int64_t>() - nodes[0]["created_ms"].get<int64_t>() < 60'000);

  const Outcome text = run({"watch", connect, "/locks", "--once", "--lang", "en"});
  CHECK(text.code == 0);
  CHECK_THAT(text.out, StartsWith("/locks: lock-0000000000 holds the lock, 1 waiting\n") &&
                           Contains("InterProcessMutex") && Contains("\\x1b]0;mine\\x07") && Contains("1000000 bytes"));
  CHECK(text.out.find('\x1b') == std::string::npos);

  shop.add_vault();
  const Scratch scratch;
  const auto look_into_vault = [&](const std::string& password) {
    return run({"watch", connect, "/vault", "--once", "--lang", "en", "--auth-file", scratch.file("auth", password)});
  };
  const Outcome stranger = look_into_vault("anna:guessed\n");
  CHECK(stranger.code == 3);
  CHECK_THAT(stranger.out, StartsWith("/vault: its ACL denies read access") && !Contains("guessed"));
  const Outcome anna = look_into_vault("anna:secret\n");
  CHECK(anna.code == 0);
  CHECK_THAT(anna.out, StartsWith("/vault: holder unknown: this persistent node has never had children"));
  CHECK_THAT(anna.out + anna.err, !Contains("secret"));

  OnTerminal terminal({"watch", connect, "/locks", "--lang", "en"}, 160, 20);
  CHECK_THAT(terminal.until("1000000"), Contains("lock-0000000000 holds the lock, 1 waiting"));
  shop.release();
  const std::string all = terminal.until("lock-0000000001 holds the lock, no waiters");
  CHECK_THAT(all, Contains("lock-0000000001 holds the lock, no waiters"));
  CHECK(all.find("\x1b]") == std::string::npos);
  CHECK(all.find("\x1b[2J") == std::string::npos);
  CHECK(terminal.interrupt() == SIGINT);
}

TEST_CASE("watch: it finds the locks that there are, and what it has seen opens as a trace", "[live]") {
  Shop shop;
  shop.add_others();
  const Outcome tree = run({"watch", shop.connect(), "--lang", "en"});
  INFO(tree.err);
  CHECK(tree.code == 0);
  CHECK_THAT(tree.out, StartsWith("/odd  1 node") && Contains("\n/shop/locks  2 nodes") && Contains("Curator"));
  CHECK_THAT(tree.out, !Contains("/jobs"));
  CHECK_THAT(run({"watch", shop.connect(), "/odd", "--once", "--lang", "en"}).out,
             StartsWith("/odd: lock-0000000000 (host-7) holds the lock, no waiters"));
  const Outcome jobs = run({"watch", shop.connect(), "/jobs", "--once", "--lang", "en"});
  CHECK_THAT(jobs.out, Contains("not a lock queue") && !Contains("delete"));
  CHECK_THAT(complaint(run({"watch", shop.connect() + "/none"}), 2), Contains("there is no node /none"));

  const Scratch scratch;
  const std::string file = scratch.path("seen.jsonl");
  const Outcome seen = run({"watch", shop.connect() + "/shop", "/locks", "--once", "--out", file, "--lang", "en"});
  CHECK(seen.code == 0);
  const json header = json::parse(bytes_of(file).substr(0, bytes_of(file).find('\n')));
  CHECK(header["source"] == "sampled");
  const Outcome played = run({"play", file, "--lang", "en"});
  INFO(played.err);
  CHECK(played.code == 0);
  CHECK_THAT(played.out, Contains("creates lock-0000000000") && Contains("creates lock-0000000001"));
  CHECK(run({"draw", file, "--out", scratch.path("seen.png")}).code == 0);
}

TEST_CASE("watch: what it cannot look at is named, and a secret is not", "[live]") {
  const Scratch scratch;
  const auto refused = [](std::vector<std::string> arguments, int code) {
    arguments.insert(arguments.begin(), "watch");
    return complaint(run(arguments), code);
  };
  CHECK_THAT(refused({"zk1:x", "/locks"}, 2), StartsWith("CONNECT: server address 1 is not valid"));
  CHECK_THAT(refused({"127.0.0.1:1", "locks"}, 2), StartsWith("locks: this is not a valid ZooKeeper path"));
  CHECK_THAT(refused({"127.0.0.1:1"}, 3), StartsWith("127.0.0.1:1: "));
  CHECK_THAT(refused({"127.0.0.1:1", "--out", scratch.path("seen")}, 2), Contains("specify the lock's PATH"));
  CHECK_THAT(refused({"127.0.0.1:1", "/locks", "--once"}, 3),
             StartsWith("127.0.0.1:1: cannot reach a server at this address (Connection refused)"));
  CHECK_THAT(refused({"127.0.0.1:1", "/locks", "--auth-file", scratch.path("none")}, 2), Contains("cannot be read"));
  const std::string secret = refused({"127.0.0.1:1", "/locks", "--auth-file", scratch.file("a", "hunter2\n")}, 2);
  CHECK_THAT(secret, Contains("is not in the form user:password") && !Contains("hunter2"));
}
#endif
