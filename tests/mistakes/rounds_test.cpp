// A client that takes the lock several times starts each round afresh.
#include "support/harm.h"

namespace lockstep {

TEST_CASE("each round of a lock has its own acquire timeout") {
  for (const std::string recipe : {"fair_lock", "redis_lock", "redlock"}) {
    CAPTURE(recipe);
    // A's first round outlasts its timeout. While A is paused between its rounds, B takes the lock and keeps it.
    nlohmann::json source = nlohmann::json::parse(R"({
      "name": "rounds",
      "clients": [{"id": "A", "options": {"rounds": 2, "acquire_timeout_ms": 1000}, "job": {"work_ms": 1500}},
                  {"id": "B", "start_ms": 200, "job": {"until_told": true}}],
      "steps": [{"after_ms": 1000, "do": ["pause B"]},
                {"at_line": {"client": "A", "line": "set", "visit": 2}, "do": ["pause A", "resume B"]},
                {"after_ms": 600, "do": ["resume A"]}],
      "time_max_ms": 4000})");
    for (nlohmann::json& client : source["clients"]) client["recipe"] = recipe;
    if (recipe == "fair_lock") source["steps"][1]["at_line"]["line"] = "create";
    if (recipe == "redlock") source["servers"] = {"r1", "r2", "r3"};
    const auto read = scenario::scenario_from_json(source, "rounds", "");
    REQUIRE(read);
    const trace::Trace run = play::play_to_end(read.value());
    CHECK(run.last().clients.at("B").belief == trace::Belief::kHolding);
    CHECK(run.last().clients.at("A").belief == trace::Belief::kTimedOut);
  }
}

}  // namespace lockstep
