// A plain scenario shares paths with other applications, but changes only what it created.
#include <csignal>

#include "fixtures.h"
#include "support/catch.h"

namespace lockstep::safety_tests {
namespace {

using Catch::Matchers::Contains;

/// `commands` is the inside of a JSON array.
std::string console_scenario(const std::string& commands) {
  return R"({"clients": [{"id": "A", "recipe": "console", "options": {"rest_ms": 10, "commands": [)" + commands +
         "]}}]}";
}

TEST_CASE("writes to existing znodes are blocked") {
  TempFolder files;
  UserZookeeper server;
  server.create("/app/config");
  server.create("/app/holder", zk::CreateMode::kEphemeral);
  const Contents before = server.contents();
  for (const char* commands :
       {R"("delete /app/holder")", R"("set -v 0 /app/config 1")", R"("setAcl /app world:anyone:r")",
        R"("create /app/config", "delete /app/config")", R"("create /app/new; delete /app/config")",
        R"("create -s /app/config; set /app/config 1")"}) {
    INFO(commands);
    CHECK_THAT(
        play_file(files.write(console_scenario(commands)), {"--connect", server.address()}).finish("exit code 3"),
        Contains("lockstep: /app") && Contains("this run did not create"));
    CHECK(server.contents() == before);
  }
  const std::string other_data =
      files.write(R"({"lock_path": "/app/config", "lock_data": "7", "clients": [{"id": "A"}]})");
  CHECK_THAT(play_file(other_data, {"--connect", server.address()}).finish("exit code 3"),
             Contains("differs from lock_data"));
  CHECK(server.contents() == before);
}

TEST_CASE("a scenario can change its own znodes and all of them are removed") {
  TempFolder files;
  UserZookeeper server;
  server.create("/team/app");
  const Contents before = server.contents();
  const std::string file = files.write(console_scenario(R"(
      "delete /absent", "create -s /app/job-", "create -c /box", "create -e /box/note", "create -s /",
      "create /a; set /a first; create -s /a/b-", "set /a second", "get /a",
      "addauth digest shop:secret", "create /vault x auth::cdrwa", "create /vault/key", "setAcl /vault auth::a")"));
  CHECK_THAT(play_file(file, {"--connect", server.address() + "/team"}).finish(),
             Contains("NoNode") && Contains("\"second\"") && !Contains("private root"));
  CHECK(server.contents() == before);
  for (const char* commands : {R"("create /a x world:anyone:cr", "create /a/b")",
                               R"("create /a", "create /a/b", "setAcl /a world:anyone:r")"}) {
    CHECK_THAT(
        play_file(files.write(console_scenario(commands)), {"--connect", server.address()}).finish("exit code 3"),
        Contains("blocked an ACL"));
    CHECK(server.contents() == before);
  }
}

TEST_CASE("a scenario waits in an existing queue") {
  TempFolder files;
  UserZookeeper server;
  server.create("/queue");
  const Contents before = server.contents();
  const std::string holder =
      server.ask({.op = zk::Op::kCreate, .path = "/queue/lock-", .mode = zk::CreateMode::kEphemeralSequential}).path;
  Command run = play_file(files.write(R"({"lock_path": "/queue", "clients": [{"id": "A"}]})"),
                          {"--connect", server.address(), "--format", "json"});
  wait_until([&] { return live::four_letter_word(server.servers().address(0), "wchp", kSecond).starts_with(holder); });
  CHECK(server.ask({.op = zk::Op::kDelete, .path = holder}).error == zk::Error::kOk);
  CHECK_THAT(run.finish(), Contains(R"("kind":"acquired")"));
  CHECK(server.contents() == before);
}

TEST_CASE("cleanup handles lost replies and keeps what others created meanwhile") {
  TempFolder files;
  UserZookeeper server;
  const std::string file = files.write(R"({"lock_path": "/queue", "clients": [
      {"id": "A", "recipe": "console", "options": {"rest_ms": 10, "commands": ["create /replaced", "create -s /queue/unanswered-"]}},
      {"id": "B", "job": {"work_ms": 50000}}],
    "steps": [{"at_line": {"client": "A", "line": "2"}, "do": ["cut zk1>A"]}]})");
  Contents expected = server.contents();
  Command run = play_file(file, {"--connect", server.address()});
  wait_until([&] { return server.ask({.path = "/queue"}).stat.num_children == 2; });
  CHECK(server.ask({.op = zk::Op::kDelete, .path = "/replaced"}).error == zk::Error::kOk);
  server.create("/replaced");
  expected.merge(server.contents("/replaced"));
  run.process().signal(SIGTERM);
  run.finish("signal 15");
  CHECK(server.contents() == expected);
}

TEST_CASE("a crashed client leaves an existing queue when the run ends") {
  TempFolder files;
  UserZookeeper server;
  server.create("/queue");
  const Contents before = server.contents();
  const std::string file = files.write(R"({"lock_path": "/queue", "time_max_ms": 3000,
    "clients": [{"id": "A", "session_timeout_ms": 10000, "job": {"work_ms": 50000}}],
    "steps": [{"when": [{"at": "/clients/A/belief", "is": "holding"}], "do": ["crash A"]}]})");
  CHECK_THAT(play_file(file, {"--connect", server.address(), "--format", "json"}).finish(), Contains("crashed"));
  CHECK(server.contents() == before);
}

TEST_CASE("a Redis scenario waits for an existing lock and leaves its counter alone") {
  TempFolder files;
  UserRedis server;
  server.ask({"MSET", "/stock", "user", "/stock:token", "41"});
  const std::string file = files.write(R"({"lock_path": "/stock", "clients": [
      {"id": "A", "recipe": "redis_lock", "options": {"token": "counter", "plain_delete": true}, "job": {"work_ms": 100}},
      {"id": "B", "recipe": "redis_lock", "options": {"token": "with_grant"}, "job": {"work_ms": 100}}]})");
  Command run = play_file(file, {"--redis", server.address(), "--format", "json"});
  wait_until([&] { return server.ask({"INFO", "commandstats"}).text.contains("cmdstat_set:"); });
  CHECK(server.ask({"GETDEL", "/stock"}).text == "user");
  CHECK_THAT(run.finish(), Contains(R"("lane":"A","kind":"acquired")") && Contains(R"("lane":"B","kind":"acquired")") &&
                               !Contains("lockstep-"));
  CHECK(server.contents() == "/stock:token 41 -1");
}

TEST_CASE("a run survives Redis closing its connections, and removes its keys") {
  TempFolder files;
  UserRedis server;
  server.ask({"SET", "other", "1"});
  const std::string file = files.write(R"({"lock_path": "/stock", "clients": [
      {"id": "A", "recipe": "redis_lock", "options": {"token": "with_grant"}, "job": {"work_ms": 3000}}]})");
  Command run = play_file(file, {"--redis", server.address(), "--format", "json"});
  wait_until([&] { return server.ask({"EXISTS", "/stock"}).integer == 1; });
  // Each round needs a new connection of the run.
  for (int round = 0; round < 5; ++round)
    wait_until([&] { return run.ended() || server.ask({"CLIENT", "KILL", "TYPE", "normal"}).integer > 0; });
  CHECK_THAT(run.finish(), Contains(R"("lane":"A","kind":"released")"));
  CHECK(server.contents() == "other 1 -1");
}

TEST_CASE("an unconditional DEL cannot release another application's Redis lock") {
  TempFolder files;
  UserRedis server;
  const std::string file = files.write(R"({"lock_path": "/stock", "clients": [
      {"id": "A", "recipe": "redis_lock", "options": {"plain_delete": true, "no_watchdog": true}, "job": {"work_ms": 2000}}]})");
  Command run = play_file(file, {"--redis", server.address()});
  wait_until([&] { return server.ask({"SET", "/stock", "user", "XX"}).kind == redis::ReplyKind::kOk; });
  CHECK_THAT(run.finish("exit code 3"), Contains("this run did not create the key"));
  CHECK(server.contents() == "/stock user -1");
}

TEST_CASE("faults are not injected into the user's servers") {
  TempFolder files;
  UserRedis server;
  server.ask({"SET", "other", "1"});
  Command run = play_file(files.write(R"({"servers": ["r1"], "clients": [{"id": "A", "recipe": "redis_lock"}],
      "steps": [{"after_ms": 1, "do": ["pause r1", "crash r1", "promote r1"]}]})"),
                          {"--redis", server.address()});
  CHECK_THAT(run.finish(), Contains("no effect: crash r1") && Contains("no effect: promote r1"));
  CHECK_THAT(server.ask({"INFO", "commandstats"}).text,
             !Contains("replicaof") && !Contains("config") && !Contains("client"));
  CHECK(server.contents() == "other 1 -1");
}

}  // namespace
}  // namespace lockstep::safety_tests
