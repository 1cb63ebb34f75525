// A candidate's mock interview, cards and revision sheet, in the window that users get.
#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "course/catalog/ids.h"
#include "course/lesson/prose.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "returning_user.h"

namespace lockstep::layout_test {
namespace {

/// Opens with Q78, which asks for code.
void start_mock_interview(ReturningUser& user) {
  user->press("i");
  user->click("interview/mock");
  user->click("mock/start");
}

const course::Card& shelf_card(ReturningUser& user, const std::string& id) {
  return *course::find_card(user->app().catalog().shelf.topics, id);
}

void tick_all_but(ReturningUser& user, const course::Card& card, size_t missed) {
  for (size_t point = 0; point < card.points.size(); ++point) {
    if (point != missed) user->press(std::to_string(point + 1));
  }
}

/// Scrolls down until the item is on screen.
void scroll_to(ReturningUser& user, const std::string& item) {
  for (int presses = 0; !user.sees(item); ++presses) {
    REQUIRE(presses < 50);
    user->press("down");
  }
}

std::string sheet_section(const std::string& sheet, const std::string& heading) {
  const size_t start = sheet.find("<h2>" + heading);
  return start == std::string::npos ? "" : sheet.substr(start, sheet.find("<h2>", start + 1) - start);
}

TEST_CASE("mock interview: it asks its follow-ups before it shows any point, corrects the claim, and goes deeper") {
  ReturningUser user;
  start_mock_interview(user);
  const course::Card& card = shelf_card(user, "Q78");
  for (int presses = 0; presses < 2; ++presses) user->press("enter");  // In code, a blank line ends nothing.
  REQUIRE(user.sees("mock/answer"));
  for (const size_t point : card.gaps({})) {
    user->press("ctrl+enter");
    CHECK(user.sees(course::plain_text(card.points[point].probe.en)));
    CHECK_FALSE(user.sees("point/1"));
    CHECK_FALSE(user.sees("clock paused"));
  }
  user->press("enter");
  CHECK(user.sees("clock paused"));
  for (const char* item : {"mock/ticked", "point/1", "point/6", "claim/3"}) CHECK(user.sees(item));
  user.check_legible();
  tick_all_but(user, card, 1);
  user->click("claim/1");
  user->click("mock/edit");
  user->press("ctrl+enter");
  user->click("mock/ticked");
  CHECK(user.sees(card.wrong[0].but.en));
  CHECK(user.sees(card.points[1].probe.en));
  user->press("enter");
  CHECK(user.sees(course::plain_text(shelf_card(user, card.deeper.front()).ask.en)));
  CHECK(course::latest_missed_points(user.progress(), card) == std::vector<size_t>{1});
}

TEST_CASE("mock interview: follow-ups can be skipped, and Enter after the review stays in the interview") {
  ReturningUser user;
  start_mock_interview(user);
  user->press("ctrl+enter");
  user->click("mock/skip");
  tick_all_but(user, shelf_card(user, "Q78"), SIZE_MAX);
  user->press("enter");
  CHECK(user.sees("every required point"));
  user->click("mock/round");
  user->click("review/no-bug");
  if (user.sees("review/mark")) {
    user->click("review/mark");
    user->press("1");
  }
  user->click("mock/round");
  CHECK(user.sees("drill/fault/1"));
  user->click("drill/read/log");
  CHECK(user.sees("$ grep WARN"));
  user->press("shift+delete");
  user->press("backspace");
  CHECK(user.sees("incomplete"));
}

TEST_CASE("mock interview: leaving the follow-ups keeps the reply, without a score") {
  ReturningUser user;
  start_mock_interview(user);
  user->press("ctrl+enter");
  for (const char letter : std::string("SET NX PX")) user->input().character(static_cast<uint32_t>(letter));
  user->settle();
  user->click("mock/stop");
  CHECK(user.sees("SET NX PX"));
  CHECK(user.progress().mock_interviews.size() == 1);
  CHECK(user.progress().cards.empty());
}

TEST_CASE("mock interview: leaving the corrections keeps the answer") {
  ReturningUser user;
  start_mock_interview(user);
  user->press("ctrl+enter");
  user->click("mock/skip");
  user->click("mock/ticked");
  user->click("mock/stop");
  CHECK(user.sees("mock/first/L27"));
  CHECK(user.progress().cards.contains("Q78"));
}

TEST_CASE("mock interview: the report's button stays in sight, whichever remedy is tried") {
  ReturningUser user;
  start_mock_interview(user);
  user->click("mock/round");
  user->click("mock/round");
  for (const char* key : {"1", "1", "4", "2"}) {  // the diagnosis, and then remedies
    user->press(key);
    CHECK(user.sees("mock/round"));
  }
  user->click("mock/round");
  CHECK(user.sees("Interview report"));
}

TEST_CASE("a drill marks the best remedy as right, even if that is to wait") {
  std::set<std::string> marked;
  ReturningUser user;
  for (int sittings = 0; marked.size() < 2; ++sittings) {
    REQUIRE(sittings < 12);
    user->perform(gui::cmd::ShowPage{gui::Page::kDrills, "D01"});
    user->press("4");
    const bool is_busy = user.sees("A is processing a large order");
    user->press("4");
    CHECK_FALSE(user.sees("drill/do/add-servers*✓"));
    user->press("7");
    CHECK(user.sees("drill/do/wait*✓") == is_busy);
    CHECK(user.sees("no other remedy does better") == is_busy);
    marked.insert(is_busy ? "right" : "not right");
  }
}

TEST_CASE("cards: a missed one returns in its session, and the summary does not outlast the day") {
  ReturningUser user;
  user->press("i");
  user->click("interview/more");
  size_t asked = 0;
  for (; user.sees("card/open"); ++asked) {
    user->press("enter");
    user->press("enter");
    REQUIRE(asked < 20);
  }
  CHECK(asked == size_t{2} * course::kNewCardsADay);
  CHECK(user.sees("card/retry"));
  user.restart(2);
  user->press("i");
  CHECK(user.sees("interview/start"));
  user->click("interview/all");
  user->click("cards/weak");
  CHECK(user.sees("Weak (5)"));
}

TEST_CASE("the revision sheet can be exported without any finished lesson, and has only the points that were missed") {
  ReturningUser user;
  user->perform(gui::cmd::RecordRecall{"Q40", course::Recall::kLittle});  // as in 0.5.0, which saved no points
  user->perform(gui::cmd::ShowPage{gui::Page::kInterview, "Q34"});
  user->press("enter");
  tick_all_but(user, shelf_card(user, "Q34"), 2);
  user->press("enter");
  user.restart();
  user->perform(gui::cmd::ExportRevisionSheet{});
  const std::string sheet = user.file("lockstep-revision.html");
  const std::string missed = sheet_section(sheet, "Points that you missed");
  CHECK_THAT(missed, Catch::Contains("Redlock provides no fencing token") && !Catch::Contains("timing assumptions"));
  CHECK_THAT(missed, !Catch::Contains("failover"));
  CHECK_THAT(sheet_section(sheet, "Your weak questions"), Catch::Contains("lost during a failover"));
  CHECK_THAT(sheet, Catch::Contains("<h3>How would you build a lock on ZooKeeper?"));
  for (const char* part : {"Points that you missed", "Model answers", "<table", "<pre", "Prepare your own story"})
    CHECK_THAT(sheet, Catch::Contains(part));
  user->press("i");
  CHECK(user.sees("interview/open-sheet"));
}

TEST_CASE("a wrong fix and a wrong prediction in a walkthrough reach the plan and the revision sheet") {
  ReturningUser user;
  user->perform(gui::cmd::SetInterviewDay{user->app().learner().today() + 3});
  user->open(course::built_in_file("L54"));
  user->perform(gui::cmd::PressControl{0});
  user->press("ctrl+enter");
  for (int presses = 0; !user.sees("lesson/copy"); ++presses) {
    REQUIRE(presses < 150);
    if (user.sees("How many of them get the lock?") && !user.sees("lesson/outcome"))
      user->app().perform(gui::cmd::Answer{2});
    user->press("ctrl+enter");
  }
  user.restart();
  user->perform(gui::cmd::ExportRevisionSheet{});
  CHECK_THAT(sheet_section(user.file("lockstep-revision.html"), "Mistakes in walkthroughs"),
             Catch::Contains("Which deployment still grants locks after its leader crashes?") &&
                 Catch::Contains("How many of them get the lock?") && Catch::Contains("→"));
  user->press("i");
  scroll_to(user, "plan/mistake/Q44");
  CHECK(user.sees("How many of them get the lock?"));
  user->click("plan/mistake/Q44");
  CHECK(user.sees("card/open"));
}

TEST_CASE("trying a wrong fix after the right one is no mistake") {
  ReturningUser user;
  user->open(course::built_in_file("L52"));
  user->perform(gui::cmd::PressControl{2});
  user->perform(gui::cmd::PressControl{0});
  CHECK(user.progress().rounds.at("L52/start").right);
}

TEST_CASE("a plan keeps its focus after other changes and a restart") {
  ReturningUser user(kPhone, i18n::Language::kZh);
  user->perform(gui::cmd::SetInterviewDay{user->app().learner().today() + 3});
  user->press("i");
  user->press("pagedown");
  user->click("interview/focus/design");  // The settings stay in view while the list above them changes.
  user->click("interview/minutes/45");
  user->click("interview/later");
  user.check_legible();
  user.restart();
  CHECK(user->app().learner().next().id == "L53");
}

TEST_CASE("a walkthrough ends with its whole answer, which can be copied") {
  for (const std::string_view lesson : course::kWalkthroughs) {
    ReturningUser user;
    user->open(course::built_in_file(std::string(lesson)));
    user->perform(gui::cmd::ShowComparison{});
    user->press("enter");
    CHECK(user.sees("Say it aloud"));
    user.check_legible();
    user->click("lesson/copy");
    CHECK_THAT(ImGui::GetClipboardText(), Catch::StartsWith("1. ") && Catch::Contains("\n6. "));
    user->click("comparison/back");
    CHECK(user.sees("comparison/left"));
  }
}

TEST_CASE("a lesson that was marked as known can be put back, also on a later day") {
  ReturningUser user;
  user->perform(gui::cmd::SetInterviewDay{user->app().learner().today() + 2});
  user->press("i");
  user->click("known/L52");
  user->click("put-back/L52");
  CHECK(user.progress().checked_off.empty());
  user->click("known/L52");
  user.restart(1);
  user->press("i");
  scroll_to(user, "put-back/L52");
  user->click("put-back/L52");
  CHECK(user.progress().checked_off.empty());
}

TEST_CASE("cards that were left on an earlier day offer today's plan") {
  ReturningUser user;
  user->perform(gui::cmd::SetInterviewDay{user->app().learner().today() + 7});
  user->perform(gui::cmd::ShowPage{gui::Page::kInterview, "Q17"});
  CHECK(user.sees("card/open"));
  CHECK_FALSE(user.sees("card/today"));
  user.pass_days(1);
  user->click("card/today");
  CHECK(user.sees("interview/start"));
}

TEST_CASE("on the day of the interview, a short recap is up next") {
  ReturningUser user;
  user->perform(gui::cmd::SetInterviewDay{user->app().learner().today() + 1});
  user.finish({"L44"});
  user.restart(1);
  CHECK(user.sees("A short recap"));
  user->press("i");
  scroll_to(user, "the interview is today");
}

TEST_CASE("a mock interview has its own heading, labels its misses, and is listed on the first screen afterwards") {
  ReturningUser user;
  user->perform(gui::cmd::SetInterviewDay{user->app().learner().today() + 3});
  user->press("i");
  for (int interviews = 1; interviews <= 4; ++interviews) {
    user->click("interview/mock");
    user->click("mock/start");
    CHECK(user.sees("page/title*Mock interview"));
    user->press("ctrl+enter");
    user->click("mock/skip");
    user->click("mock/ticked");
    user->click("mock/stop");
    CHECK(user.sees("page/title*Mock interview"));
    scroll_to(user, "What you missed");
    user->press("backspace");
    CHECK(user.sees("mock/earlier/" + std::to_string(interviews)));
    if (interviews > 1) continue;
    user->click("interview/today");
    scroll_to(user, "Mock interviews: 1 of 2 done");
    user->press("home");
  }
  CHECK_FALSE(user.sees("mock/earlier/1"));
  user->click("mock/all-earlier");
  CHECK(user.sees("mock/earlier/1"));
}

TEST_CASE("the plan's row of cards shows only the minutes that are left of them, as Home does") {
  ReturningUser user;
  user->perform(gui::cmd::SetInterviewDay{user->app().learner().today() + 3});
  const std::vector<course::PlanEntry> entries = user->app().learner().planned_today().entries;
  const auto cards = std::find_if(entries.begin(), entries.end(), [](const auto& one) { return one.new_cards > 1; });
  REQUIRE(cards != entries.end());
  user->perform(gui::cmd::RecordRecall{cards->cards.front(), course::Recall::kAll});
  user->press("i");
  CHECK(user.sees(std::to_string(cards->minutes - 2) + " min"));
  CHECK_FALSE(user.sees(std::to_string(cards->minutes) + " min"));
}

}  // namespace
}  // namespace lockstep::layout_test
