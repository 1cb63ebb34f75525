// Runs in the forms of other tools: what Mermaid and ShiViz are given says what has happened.
#include <sstream>

#include "play/run.h"
#include "support/catch.h"
#include "support/clocks.h"
#include "support/scenario_file.h"
#include "trace/formats/mermaid.h"

using namespace lockstep;
using Catch::Matchers::Contains;

namespace {

std::string diagram_of(const trace::Trace& trace, trace::Span span = {}) {
  std::ostringstream out;
  trace::write_mermaid(trace, trace::Language::kEn, out, span);
  return out.str();
}

size_t count_of(const std::string& text, const std::string& what) {
  size_t count = 0;
  for (size_t at = text.find(what); at != std::string::npos; at = text.find(what, at + 1)) ++count;
  return count;
}

/// Two clients and a register without a check. A pauses at its second write, and goes on when B has written.
scenario::Scenario stale_write() {
  return scenario::scenario_from_json(nlohmann::json::parse(R"({
    "name": "stale; #1", "resource": {"id": "end", "rule": "none"},
    "clients": [{"id": "A", "job": {"writes": [70, 60], "work_ms": 500}},
                {"id": "B", "start_ms": 200, "job": {"writes": [40], "work_ms": 500}}],
    "steps": [{"at_line": {"client": "A", "line": "write", "visit": 2}, "do": ["pause A"]},
              {"when": [{"at": "/resources/end/value", "is": 40}], "do": ["resume A"]}]})"),
                                      "s", "")
      .value();
}

}  // namespace

TEST_CASE("ShiViz can rebuild the order of events from their clocks alone", "[slow]") {
  for (const std::string name : {"overlap", "failover", "herd"}) {
    CAPTURE(name);
    CHECK(disorder_of_clocks(play::play_to_end(measured_scenario(name))) == "");
  }
  for (const std::string name : {"redis-failover", "redis-clock-jump", "billed-twice", "create-again"}) {
    CAPTURE(name);
    CHECK(disorder_of_clocks(play::play_to_end(kept_scenario("mistakes", name))) == "");
  }
}

TEST_CASE("a message that somebody delivers comes from where it was sent too") {
  trace::Trace trace;
  const auto add = [&](const std::string& lane, trace::EventKind kind, int64_t cause, int64_t message) {
    trace.append({.lane = lane, .kind = kind, .cause = cause, .data = {.message = message}}, {});
  };
  add("A", trace::EventKind::kSent, trace::kNoEvent, 7);
  add("B", trace::EventKind::kIntervened, trace::kNoEvent, -1);
  add("zk1", trace::EventKind::kArrived, 1, 7);
  std::ostringstream file;
  write_shiviz(trace, trace::Language::kEn, file);
  CHECK(read_clocks(file.str()).at(2).clock == Clock{{"A", 1}, {"B", 1}, {"zk1", 1}});
}

TEST_CASE("a diagram tells the story of a stale write") {
  const trace::Trace trace = play::play_to_end(stale_write());
  const std::string diagram = diagram_of(trace);
  INFO(diagram);
  CHECK_THAT(diagram, Catch::Matchers::StartsWith("sequenceDiagram\n    title stale#59; #35;1\n    participant A\n"));
  CHECK_THAT(diagram, Contains("    participant end_ as end\n"));  // "end" means something else to Mermaid.
  // What A believes, what has happened to it, and what it does all the same, in this order.
  size_t at = 0;
  for (const std::string next :
       {"A->>zk1: create lock-0000000000\n", "activate A\n", "A acquires the lock", "A->>end_: write 70, token ",
        "Fault: A is paused", "A's session A#35;1 expires on zk1#59;", "zk1-->>B: NodeDeleted lock-0000000000\n",
        "activate B\n", "B->>end_: write 40, token ", "Recovery: A resumes", "A->>end_: write 60, token ",
        "end accepts A's write of 60"}) {
    CAPTURE(next);
    at = diagram.find(next, at);
    REQUIRE(at != std::string::npos);
  }
  CHECK(count_of(diagram, " activate ") == count_of(diagram, " deactivate "));
  CHECK_THAT(diagram, !Contains("ping"));
  CHECK_THAT(diagram, !Contains("token 0x"));
}

TEST_CASE("a short span of a run is drawn with every message, a very long run not to its end") {
  const trace::Trace trace = play::play_to_end(stale_write());
  const std::string start = diagram_of(trace, {.first = 0, .last = trace.index_at(100 * kMillisecond)});
  CHECK_THAT(start, Contains("zk1-->>A: getChildren ok") && !Contains("participant B"));
  CHECK(count_of(start, " activate A") == 1);  // It holds on, but Mermaid draws no bar without an end.
  CHECK(count_of(start, " deactivate A") == 1);

  scenario::Scenario crowd = measured_scenario("herd");
  const scenario::ClientSpec one = crowd.clients.front();
  crowd.clients.clear();
  for (int i = 0; i < 400; ++i) {
    crowd.clients.push_back(one);
    crowd.clients.back().id = "C" + std::to_string(i);
  }
  const std::string diagram = diagram_of(play::play_to_end(crowd));
  CHECK(diagram.size() < 50'000);  // More Mermaid does not take.
  CHECK_THAT(diagram, Contains("Diagram truncated") && Contains("create lock-0000000000") && !Contains("getChildren"));
}
