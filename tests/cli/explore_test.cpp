// Every interleaving, from the command line: the verdict, the shortest story, and what it cannot explore.
#include <sys/resource.h>

#include <nlohmann/json.hpp>

#include "cli/process.h"
#include "scenario/reading.h"
#include "support/catch.h"

using namespace lockstep::cli_tests;
using Catch::Matchers::Contains;
using nlohmann::json;

namespace {

/// Two clients, one pause; with this rule at the resource.
std::string two_clients(const Scratch& scratch, const std::string& rule) {
  return scratch.file(rule + ".json", R"({"clients": [{"id": "A", "job": {"work_ms": 0, "writes": [70]}},
      {"id": "B", "job": {"work_ms": 0, "writes": [40]}}], "resource": {"rule": ")" +
                                          rule + R"("}})");
}

}  // namespace

TEST_CASE("explore says that all worlds hold, or tells the shortest story in which they do not") {
  const Scratch scratch;
  const Outcome right = run({"explore", two_clients(scratch, "greater_or_equal"), "--lang", "en"});
  CHECK(right.code == 0);
  CHECK_THAT(right.out, Contains("reachable states were checked"));
  CHECK_THAT(right.out, Contains("holds   No client waits forever"));
  CHECK_THAT(right.out, !Contains("FAILS"));

  const std::string story = scratch.path("story.jsonl");
  const Outcome wrong = run({"explore", two_clients(scratch, "none"), "--lang", "en"});
  CHECK(wrong.code == 1);
  CHECK_THAT(wrong.out, Contains("FAILS   After a new holder writes, no write from an earlier holder is accepted"));
  CHECK_THAT(wrong.out, Contains("db accepts A's write of 70"));
  CHECK(run({"explore", two_clients(scratch, "none"), "--lang", "en"}).out == wrong.out);

  // The story is a trace like any other.
  CHECK(run({"explore", two_clients(scratch, "none"), "--out", story}).code == 1);
  const Outcome played = run({"play", story, "--lang", "en"});
  CHECK(played.code == 0);
  CHECK_THAT(played.out, Contains("A is paused") || Contains("pauses A"));
}

TEST_CASE("the verdict as JSON names each property, its kind and the moves of its story") {
  const Scratch scratch;
  const Outcome outcome = run({"explore", two_clients(scratch, "none"), "--format", "json"});
  CHECK(outcome.code == 1);
  const json verdict = json::parse(outcome.out);
  CHECK(verdict.at("complete") == true);
  CHECK(verdict.at("allowed") == json{{"pause", 1}});  // unless the scenario says otherwise
  const json first = verdict.at("properties").at(0);
  CHECK(first.at("name") == "no_double_write");
  CHECK(first.at("kind") == "always");
  CHECK(first.at("holds") == false);
  CHECK(first.at("story").back() == "run A.app");
  uint64_t worlds = 0;
  for (const json& at_depth : verdict.at("worlds_by_depth")) worlds += at_depth.get<uint64_t>();
  CHECK(worlds == verdict.at("worlds"));
}

TEST_CASE("explore names who waits for ever, and what the scenario's steps do that it may not") {
  const Outcome stuck = run({"explore", lesson("L12-fix-zklock"), "--lang", "en"});
  CHECK(stuck.code == 1);
  CHECK_THAT(stuck.out, Contains("then A waits forever"));
  const Outcome failover =
      run({"explore", lockstep::scenario::data_folder() + "/tests/mistakes/redis-failover.json", "--lang", "en"});
  CHECK(failover.code == 0);
  CHECK_THAT(failover.out, Contains("were not explored") && Contains("promote r2"));
}

TEST_CASE("explore points to play for a scripted fault that it cannot model, and shows examples that replay") {
  const std::string cases = lockstep::scenario::data_folder() + "/tests/explore/cases/";
  CHECK_THAT(run({"explore", cases + "warning-names-refused-fault.json", "--lang", "en"}).out,
             Contains("lockstep play to run them: partition zk1,A") && !Contains("does not allow"));
  CHECK_THAT(run({"explore", cases + "unconfirmed-adopted-node.json", "--lang", "en"}).out,
             Contains("FAILS") && !Contains("Unconfirmed"));
}

TEST_CASE("a bound makes the verdict partial, and says so") {
  const Scratch scratch;
  const Outcome outcome =
      run({"explore", two_clients(scratch, "greater_or_equal"), "--states-max", "50", "--lang", "en"});
  CHECK(outcome.code == 1);  // Not all is known to hold.
  CHECK_THAT(outcome.out, Contains("Limit reached, result incomplete"));
  CHECK_THAT(outcome.out, !Contains("holds "));
}

TEST_CASE("the bound on memory is kept, whatever the program holds") {
  const Scratch scratch;
  const std::string four =
      scratch.file("four.json", R"({"clients": [{"ids": {"prefix": "C", "count": 4}, "options": {"rounds": 3}}],
    "faults": {"pause": 2}})");
  const Outcome outcome = run({"explore", four, "--memory-max", "100", "--lang", "en"});
  CHECK_THAT(outcome.out, Contains("Limit reached, result incomplete"));
  rusage children = {};
  REQUIRE(getrusage(RUSAGE_CHILDREN, &children) == 0);
#ifndef __SANITIZE_ADDRESS__                // which takes a multiple of it
  CHECK(children.ru_maxrss <= 100 * 1024);  // KiB
#endif
}

TEST_CASE("what cannot be explored is refused by name") {
  const Scratch scratch;
  const std::string redlock = scratch.file("redlock.json", R"({"clients": [{"id": "A", "recipe": "redlock"}]})");
  CHECK_THAT(complaint(run({"explore", redlock}), 2),
             Contains("redlock.json") && Contains("the explorer does not support"));
  std::string clients;
  for (int i = 1; i <= 13; ++i)
    clients += (i > 1 ? ", " : "") + std::string(R"({"id": "C)") + std::to_string(i) +
               R"(", "options": {"acquire_timeout_ms": )" + std::to_string(1000 * i) + "}}";
  const std::string crowd = scratch.file("crowd.json", "{\"clients\": [" + clients + "]}");
  CHECK_THAT(complaint(run({"explore", crowd}), 2), Contains("has 13 different clients; at most 12 can be explored"));
  const std::string trace = scratch.path("t.jsonl");
  REQUIRE(run({"play", two_clients(scratch, "none"), "--format", "json", "--out", trace}).code == 0);
  CHECK_THAT(complaint(run({"explore", trace}), 2), Contains("is a trace and cannot be explored"));
  const std::string odd = scratch.file("odd.json", R"({"clients": [{"id": "A"}], "faults": {"poke": 1}})");
  CHECK_THAT(complaint(run({"explore", odd}), 2), Contains("odd.json#/faults/poke") && Contains("\"pause\""));
  const std::string stranger = scratch.file("s.json", R"({"clients": [{"id": "A"}], "faults": {"pause Z": 1}})");
  CHECK_THAT(complaint(run({"explore", stranger}), 2), Contains("s.json#/faults/pause Z") && Contains("\"Z\""));
}

TEST_CASE("explore reports its abstractions, its threads and the faults that it refuses") {
  const std::string cases = lockstep::scenario::data_folder() + "/tests/explore/cases/";
  const Outcome text = run({"explore", cases + "one-of-three-crashes.json", "--threads", "8", "--lang", "en"});
  CHECK(text.code == 0);
  CHECK_THAT(text.out, Contains("The 3 servers act as one service"));
  CHECK_THAT(text.err, Contains("Using 2 threads (8 requested"));
  const json verdict = json::parse(run({"explore", cases + "server-crash-and-pause.json", "--format", "json"}).out);
  CHECK(verdict.at("abstractions").back().at("name") == "server_crash");
  CHECK(verdict.at("properties").at(2).at("replayed") == true);
  CHECK_THAT(complaint(run({"explore", cases + "isolated-member.json"}), 2), Contains("partition zk3,A"));
}

TEST_CASE("only a built-in lesson without a given limit gets the smaller memory limit") {
  const Scratch scratch;
  const auto limit_of = [](std::vector<std::string> arguments) {
    arguments.insert(arguments.end(), {"--format", "json"});
    return json::parse(run(arguments).out).at("memory_max_mb");
  };
  CHECK(limit_of({"explore", "L18"}) == 160);
  CHECK(limit_of({"explore", "L18", "--states-max", "100000000"}) == 4096);
  CHECK(limit_of({"explore", "L18", "--memory-max", "300"}) == 300);
  CHECK(limit_of({"explore", two_clients(scratch, "none")}) == 4096);
}

TEST_CASE("a lesson that reaches its default limit says what was covered and how to search further", "[slow]") {
  const Outcome outcome = run({"explore", "L37", "--variant", "one-lock", "--lang", "en"});
  CHECK(outcome.code == 1);
  CHECK_THAT(outcome.out, Contains("steps from the start"));
  CHECK_THAT(outcome.out, Contains("To search further, add --memory-max 4096"));
}
