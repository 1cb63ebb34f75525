// Real runs, held against the simulator: it must be able to produce every one of them.
#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <sstream>

#include "cli/agreement.h"
#include "cli/process.h"
#include "support/catch.h"
#include "support/sampling.h"

using namespace lockstep::cli_tests;
using Catch::Matchers::Contains;
using Catch::Matchers::StartsWith;

TEST_CASE("compare refuses what is no recording of a real run") {
  const Scratch scratch;
  const std::string trace = scratch.path("simulated.jsonl");
  REQUIRE(run({"play", lesson("L03-five-steps"), "--format", "json", "--out", trace}).code == 0);
  CHECK_THAT(complaint(run({"compare", trace}), 2), Contains("is not a trace of a live run"));
  CHECK_THAT(complaint(run({"compare", "no-such-file.json"}), 2), Contains("there is no such file"));
}

#if LOCKSTEP_WITH_LIVE

namespace {

Outcome compare(const std::string& file, const std::vector<std::string>& more) {
  Start start;
  start.arguments = {"compare", file, "--lang", "en"};
  start.arguments.insert(start.arguments.end(), more.begin(), more.end());
  start.seconds = 120;
  return run(start);
}

std::vector<std::string> lesson_names() {
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(std::filesystem::path(lesson("L")).parent_path())) {
    if (entry.path().extension() == ".json") names.push_back(entry.path().stem());
  }
  REQUIRE(names.size() >= 4);
  std::sort(names.begin(), names.end());
  return names;
}

/// Those with Redis are held against real servers by tests/redis.
bool is_of_zookeeper(const std::string& name) {
  const auto json = nlohmann::json::parse(bytes_of(lesson(name)));
  const auto& first = json.at("scenario").at("clients").at(0);
  return !first.value("recipe", "").starts_with("red");
}

/// How many servers its scenario names.
size_t servers_of(const std::string& name) {
  const auto json = nlohmann::json::parse(bytes_of(lesson(name)));
  return json.at("scenario").value("servers", nlohmann::json::array({"zk1"})).size();
}

/// A real server counts from 0; the variant begins elsewhere.
bool is_simulated_only(const nlohmann::json& variant) {
  const auto& patch = variant.at("patch");
  return std::any_of(patch.begin(), patch.end(), [](const auto& step) { return step.at("path") == "/sequence_start"; });
}

bool switches_to_redis(const nlohmann::json& variant) {
  return variant.at("patch").dump().find("redis_lock") != std::string::npos;
}

/// The ids of a lesson's variants that real servers can play, and before them the lesson itself: "".
std::vector<std::string> variants_of(const std::string& name) {
  std::vector<std::string> ids = {""};
  const auto json = nlohmann::json::parse(bytes_of(lesson(name)));
  for (const auto& variant : json.value("variants", nlohmann::json::array())) {
    // A live trace counts a proposal as committed once a quorum has logged it, so it cannot show a lost ACK.
    if (name == "L43-zab" && variant.at("id") == "lost-ack") continue;
    if (!is_simulated_only(variant) && !switches_to_redis(variant)) ids.push_back(variant.at("id"));
  }
  return ids;
}

void check_agreement(const std::string& name, std::vector<std::string> more) {
  std::string asked = name;
  for (const std::string& word : more) asked += " " + word;
  const Scratch scratch;
  const std::string recording = scratch.path("live.jsonl");
  more.insert(more.end(), {"--out", recording});
  INFO(asked);
  check_match(compare(lesson(name), more), recording);
}

}  // namespace

// At a tick of 100 ms a lesson's session time-outs are 0.3 s, and it takes a second of everybody's time.
TEST_CASE("the simulator produces a real run of L03", "[live]") {
  check_agreement("L03-five-steps", {"--tick", "100"});
}
TEST_CASE("the simulator produces a real run of L08", "[live]") { check_agreement("L08-herd", {"--tick", "100"}); }
TEST_CASE("the simulator produces a real run of L17", "[live]") {
  check_agreement("L17-three-faults", {"--tick", "100"});
}
TEST_CASE("the simulator produces a real run of L18", "[live]") { check_agreement("L18-gc-pause", {"--tick", "100"}); }
TEST_CASE("the simulator produces a real run of L18 without a check", "[live]") {
  check_agreement("L18-gc-pause", {"--variant", "no-check", "--tick", "100"});
}
TEST_CASE("the simulator produces a real run of L19", "[live]") {
  check_agreement("L19-first-token", {"--tick", "100"});
}
TEST_CASE("the simulator produces a real run of L41", "[live]") {
  check_agreement("L41-single-node-lock", {"--tick", "200"});
}
TEST_CASE("the simulator produces a real run of L42", "[live]") {
  check_agreement("L42-fencing-demo", {"--tick", "200"});
}
TEST_CASE("the simulator produces real runs on three servers", "[live][slow]") {
  check_agreement("L18-gc-pause", {"--servers", "3", "--tick", "100"});
  check_agreement("../tests/measured/overlap", {"--tick", "100"});
}
TEST_CASE("the simulator produces a real run in which a leader without a quorum ends a session", "[live][slow]") {
  check_agreement("../tests/measured/halves", {"--tick", "100"});
}
// The live checks in live_check_test.cpp compare every lesson's own run. These runs have a short tick, and more servers.
TEST_CASE("the simulator produces real runs of all lessons and their variants, on one server and on three",
          "[live][slow]") {
  std::vector<std::pair<std::string, std::vector<std::string>>> runs;
  for (const std::string& name : lesson_names()) {
    if (!is_of_zookeeper(name)) continue;
    for (const std::string& variant : variants_of(name)) {
      std::vector<std::string> more = {"--tick", "100"};
      if (!variant.empty()) more.insert(more.end(), {"--variant", variant});
      runs.emplace_back(name, more);
      if (servers_of(name) > 1) continue;
      more.insert(more.end(), {"--servers", "3"});
      runs.emplace_back(name, more);
    }
  }
  for (const auto& [name, more] : lockstep::sampling::sample(runs, 20)) check_agreement(name, more);
}

TEST_CASE("a recording that was tampered with is told from a real run, where it was", "[live]") {
  const Scratch scratch;
  const std::string recording = scratch.path("live.jsonl");
  const Outcome made = compare(lesson("L03-five-steps"), {"--tick", "100", "--out", recording});
  REQUIRE(made.code == 0);
  CHECK(compare(recording, {}).out == made.out);
  // The second client claims the first one's token.
  std::string bytes;
  std::istringstream lines(bytes_of(recording));
  int grants = 0;
  for (std::string line; std::getline(lines, line);) {
    const bool grant = line.find("\"kind\":\"acquired\"") != std::string::npos;
    const size_t token = line.find("\"token\":");
    if (grant && ++grants == 2 && token != std::string::npos) line.insert(token + 8, "9");
    bytes += line + "\n";
  }
  REQUIRE(grants > 1);
  const Outcome outcome = compare(scratch.file("tampered.jsonl", bytes), {});
  CHECK(outcome.code == 1);
  CHECK_THAT(outcome.out, StartsWith("The runs diverge after "));
  CHECK_THAT(outcome.out, Contains("acquires the lock with token 9"));
  CHECK_THAT(outcome.out, Contains("At this point, the simulator can produce these events:\n"
                                   "  "));
}

#endif
