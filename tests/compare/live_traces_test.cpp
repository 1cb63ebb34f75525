// Recordings of real servers with timing that a live test cannot produce on demand.
#include <fstream>
#include <string>

#include "compare/comparison.h"
#include "platform/data_folder.h"
#include "support/catch.h"
#include "trace/json.h"

namespace lockstep {
namespace {

play::Comparison compare_saved(const std::string& name) {
  const std::string file = platform::data_folder() + "/tests/compare/" + name;
  std::ifstream in(file);
  const auto recorded = trace::read_json_lines(in, file);
  REQUIRE(recorded);
  return play::compare(recorded.value());
}

// L28 on three servers. The follower answers C's connect 1.9 s after the leader has opened the session.
TEST_CASE("a session whose connect reply is late counts once") {
  const play::Comparison comparison = compare_saved("late-connect-reply.jsonl");
  REQUIRE(comparison.agrees);
  CHECK(comparison.simulated.last().sessions.size() == 3);
}

// L32 with a short tick. The time is up 76 ms after B's restart, and C releases the lock in between.
TEST_CASE("a recording can end before a restarted client has started") {
  const play::Comparison comparison = compare_saved("ends-during-restart.jsonl");
  REQUIRE(comparison.agrees);
  CHECK(comparison.simulated.last().clients.at("C").belief == trace::Belief::kReleased);
}

}  // namespace
}  // namespace lockstep
