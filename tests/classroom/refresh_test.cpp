// Which phones are refreshed after a change.
#include "classroom/seats.h"
#include "support/catch.h"

namespace lockstep::live {

TEST_CASE("a press refreshes only its own phone, and a changed queue refreshes all") {
  Seats seats("teacher", "/class");
  const auto ann = std::get<std::string>(seats.take("Ann"));
  const auto bob = std::get<std::string>(seats.take("Bob"));
  const uint64_t seen = seats.wait_for_news(0, 0);
  seats.show({Recorded{}});
  CHECK_FALSE(seats.wait_for_refresh(ann, seen, 0));

  REQUIRE(seats.press(ann, JoinAction::kQueue));
  CHECK(seats.wait_for_refresh(ann, seen, 0));
  CHECK_FALSE(seats.wait_for_refresh(bob, seen, 0));

  SECTION("the queue changes") { seats.show({{.after = {.znodes = {{"/class/lock-0000000000", {}}}}}}); }
  SECTION("the teacher asks a question") { seats.ask({}); }
  SECTION("the participant is removed") { seats.remove("Bob"); }
  SECTION("the class ends") { seats.close(); }
  CHECK(seats.wait_for_refresh(bob, seen, 0));
}

}  // namespace lockstep::live
