// A drill's clues, by fields and by the text of each release.

#include <nlohmann/json.hpp>

#include "course/drills/incident.h"
#include "scenario/reading.h"
#include "support/catch.h"

namespace lockstep::course {
namespace {

std::string saved_text(const std::string& name) {
  const auto text = scenario::read_file(scenario::data_folder() + "/tests/compat/" + name);
  REQUIRE(text.ok());
  return text.value();
}

/// D09 of 80f963f. Its faults: A pauses for 10 s, the rule rejects equal tokens, and A's clock is fast.
scenario::Result<Drill> saved_drill(const char* clue = nullptr, size_t fault = 0) {
  nlohmann::json drill = nlohmann::json::parse(saved_text("saved/drill.json"));
  if (clue != nullptr) drill["faults"][fault]["clues"][0] = nlohmann::json::parse(clue);
  return drill_from_json(drill, "drill.json");
}

Clue parsed_clue(const char* clue) {
  const auto drill = saved_drill(clue);
  REQUIRE(drill.ok());
  return drill.value().faults[0].clues[0];
}

TEST_CASE("readouts keep the text that each release printed") {
  const Incident incident(saved_drill().value(), 2);
  const auto all_text = [&](migration::ReadoutWording wording) {
    std::string text;
    for (const Readout readout : {Readout::kQueue, Readout::kMetrics, Readout::kThreads, Readout::kRows})
      text += content_for({.in = readout}, incident.trace(), incident.drill().call_us, wording).text;
    return text;
  };
  CHECK(all_text(migration::ReadoutWording::kHexTokens) == saved_text("saved/readouts.txt"));
  CHECK(all_text(migration::ReadoutWording::kPseudocode) == saved_text("saved-6832928/readouts.txt"));
}

TEST_CASE("servers count the connection that asks and use their own clock, and older clues still match") {
  const Incident incident(saved_drill().value(), 2);
  CHECK_THAT(incident.read_out(Readout::kServers),
             Catch::Contains("Connections: 4") && Catch::Contains("zk_num_alive_connections\t4"));
  const std::string cons = incident.read_out(Readout::kCons);
  const std::string field = "lresp=";
  CHECK(std::stoll(cons.substr(cons.find(field) + field.size())) * kMillisecond > incident.drill().call_us);
  for (const char* clue : {R"({"in": "servers", "has": "Connections: 3"})", R"({"in": "cons", "has": "lresp=5"})",
                           R"({"in": "threads", "has": "java.lang.Thread.State"})"})
    CHECK(incident.shows(parsed_clue(clue), migration::ReadoutWording::kJavaStacks));
}

TEST_CASE("a clue in an earlier wording points to the line as it is printed today") {
  const Incident incident(saved_drill().value(), 1);
  const std::string excerpt = incident.excerpt(incident.fault().clues[0]);
  CHECK(excerpt.starts_with("time "));
  CHECK(excerpt.ends_with("  rejected\n"));
  CHECK(excerpt == incident.excerpt(parsed_clue(R"({"in": "rows", "has": {"accepted": false}})")));
}

TEST_CASE("a thread dump is a Java stack, and a clue in any wording points to its client's whole stack") {
  const Incident incident(saved_drill().value(), 2);
  const std::string stack =
      "$ jstack (55.000 s)\n"
      "A  at write\n"
      "  \"worker-1\" prio=5\n"
      "   java.lang.Thread.State: RUNNABLE\n"
      "\tat sun.nio.ch.SocketDispatcher.read0(Native Method)\n"
      "\t...\n"
      "\tat org.springframework.jdbc.core.JdbcTemplate.update(Unknown Source)\n"
      "\tat shop.Job.write(Job.java:9)\n"
      "\tat shop.Worker.run(Unknown Source)\n";
  for (const char* clue : {R"({"in": "threads", "has": "A  at write: resource.write("})",
                           R"({"in": "threads", "has": "A  at write: write(value + change"})",
                           R"({"in": "threads", "has": "JdbcTemplate.update"})",
                           R"({"in": "threads", "has": {"client": "A", "line": "write"}})"}) {
    INFO(clue);
    CHECK(incident.excerpt(parsed_clue(clue)) == stack);
  }
  const std::string later = incident.excerpt(parsed_clue(R"({"in": "threads", "has": "(pause while disconnected"})"));
  CHECK(later.starts_with("$ jstack (60.000 s)\nA  at work\n"));
  CHECK(later.ends_with("\tat shop.Job.work(Job.java:7)\n\tat shop.Worker.run(Unknown Source)\n"));
}

TEST_CASE("a clue's fields must all match in one row") {
  const Incident incident(saved_drill().value(), 0);
  const auto shows = [&](const char* clue) { return incident.shows(parsed_clue(clue)); };
  CHECK(shows(R"({"in": "metrics", "has": {"client": "A", "longest_pause_ms": 10000}})"));
  CHECK_FALSE(shows(R"({"in": "metrics", "has": {"client": "B", "longest_pause_ms": 10000}})"));
  CHECK(shows(R"({"in": "metrics", "lacks": {"client": "B", "longest_pause_ms": 10000}})"));
  CHECK(shows(R"({"in": "metrics", "has": {"longest_pause_ms": {"min": 10000, "max": 10000}}})"));
  CHECK_FALSE(shows(R"({"in": "metrics", "has": {"longest_pause_ms": {"min": 10001}}})"));
  CHECK_FALSE(shows(R"({"in": "metrics", "has": {"client": "A", "longest_pause_ms": {"max": 9999}}})"));
  CHECK(shows(R"({"in": "metrics", "has": {"hold_ms": null}})"));
  CHECK_FALSE(shows(R"({"in": "queue", "has": {"client": null}})"));
  CHECK(parsed_clue(R"({"in": "rows", "lacks": {"client": "A", "token": {"min": 3}}})").text ==
        "client = A, token ≥ 3");
}

TEST_CASE("a clue with wrong fields is rejected at its place") {
  const auto place_of = [](const char* clue) {
    const auto drill = saved_drill(clue);
    REQUIRE_FALSE(drill.ok());
    return drill.problems().front().pointer;
  };
  CHECK(place_of(R"({"in": "rows", "lacks": {"clint": "A"}})") == "/faults/0/clues/0/lacks/clint");
  CHECK(place_of(R"({"in": "metrics", "lacks": {"grants": 1, "expired": 1}})") == "/faults/0/clues/0/lacks");
  CHECK(place_of(R"({"in": "cons", "has": {"client": "A"}})") == "/faults/0/clues/0/has");
  CHECK(place_of(R"({"in": "rows", "has": {}})") == "/faults/0/clues/0/has");
  CHECK(place_of(R"({"in": "rows", "has": {"token": [1]}})") == "/faults/0/clues/0/has/token");
  CHECK(place_of(R"({"in": "rows", "has": {"token": {"min": "1"}}})") == "/faults/0/clues/0/has/token/min");
}

}  // namespace
}  // namespace lockstep::course
