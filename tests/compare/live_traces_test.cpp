// Recordings of real servers with timing that a live test cannot produce on demand.
#include <fstream>
#include <string>

#include "compare/comparison.h"
#include "platform/data_folder.h"
#include "support/catch.h"
#include "trace/json.h"

namespace lockstep {

// L28 on three servers. The follower answers C's connect 1.9 s after the leader has opened the session.
TEST_CASE("a session whose connect reply is late counts once") {
  const std::string file = platform::data_folder() + "/tests/compare/late-connect-reply.jsonl";
  std::ifstream in(file);
  const auto recorded = trace::read_json_lines(in, file);
  REQUIRE(recorded);
  const play::Comparison comparison = play::compare(recorded.value());
  REQUIRE(comparison.agrees);
  CHECK(comparison.simulated.last().sessions.size() == 3);
}

}  // namespace lockstep
