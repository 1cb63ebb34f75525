// The four places, a chapter's overview, the marks, and the list of keys.
#include "course/catalog/ids.h"
#include "gui/model/chapter_links.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/problem_text.h"
#include "returning_user.h"

namespace lockstep::layout_test {
namespace {

/// Answers the chapter's checkpoint, the first `wrong` questions wrongly. Returns the lessons that were missed.
std::vector<std::string> take_checkpoint(ReturningUser& user, const std::string& chapter, size_t wrong) {
  user->perform(gui::cmd::OpenCheckpoint{chapter});
  const course::Checkpoint checkpoint = user->app().models().get<gui::CheckpointState>().checkpoint;
  for (size_t i = 0; i < checkpoint.questions.size(); ++i) {
    user->perform(gui::cmd::AnswerCheckpoint{i < wrong ? asking::Answer(int64_t{-7}) : checkpoint.questions[i].right});
    user->perform(gui::cmd::ShowCheckpointQuestion{i + 1});
  }
  return user.progress().checkpoints.at(chapter).latest.missed;
}

TEST_CASE("the top bar leads from each place to every other") {
  ReturningUser user(GENERATE(kPhone, kLaptop));
  const gui::View& view = user->app().view();
  user->click("area/interview");
  user->click("area/interview");  // A tab never closes its page.
  CHECK(view.page == gui::Page::kInterview);
  user.check_legible();
  user->click("area/teach");
  CHECK(view.page == gui::Page::kTeach);
  user->click("area/sandbox");
  CHECK(user->app().sandbox().shown);
  CHECK(view.page == gui::Page::kNone);
  user->click("top/home");
  CHECK(view.page == gui::Page::kHome);
  for (const char* id : {"top/search", "top/language", "top/more"}) CHECK(user.sees(id));
}

TEST_CASE("the sidebar lists the pages of one place") {
  ReturningUser user;
  user->perform(gui::open_overview("06-fencing"));
  CHECK(user.sees("chapter/10-production"));
  CHECK(user.sees("page/4"));
  CHECK_FALSE(user.sees("page/2"));
  CHECK_FALSE(user.sees("course/L18"));
  user->click("area/interview");
  CHECK_FALSE(user.sees("chapter/10-production"));
  user->click("page/2");
  CHECK(user->app().view().page == gui::Page::kDrills);
  user->perform(gui::open_overview("00-quick-path"));
  CHECK_FALSE(user.sees("chapter/10-production"));
}

TEST_CASE("an overview shows a chapter's parts, and Enter opens its next lesson") {
  ReturningUser user;
  user.finish({"L18"});
  user->perform(gui::open_overview("06-fencing"));
  for (const char* id : {"page/picture", "overview/done/L18", "overview/next/L21", "overview/read",
                         "overview/exercise/stage-4", "overview/checkpoint", "1 of 3 lessons"}) {
    CAPTURE(id);
    CHECK(user.sees(id));
  }
  CHECK_FALSE(user.sees("overview/L19"));
  user->press("end");
  user->click("overview/optional");
  CHECK(user.sees("overview/L19"));
  user->press("enter");
  CHECK(user->app().document().id() == "L21");
}

TEST_CASE("a chapter is finished by its checkpoint, and then says what was learned and what to revisit") {
  ReturningUser user(kFullHd);
  user.finish({"L02", "L06"});
  user->click("home/02-zookeeper-basics");
  CHECK_FALSE(user.sees("home/02-zookeeper-basics*✓"));
  const std::string missed = take_checkpoint(user, "02-zookeeper-basics", 1).at(0);
  const std::string known = missed == "L02" ? "L06" : "L02";
  user->perform(gui::open_overview("02-zookeeper-basics"));
  CHECK(user.sees("You have finished chapter 2"));
  CHECK(user.sees("overview/checkpoint*5 of 6"));
  CHECK(user.sees(user->app().catalog().find(known)->objectives.front().en));
  CHECK(user.sees("overview/done/" + known));
  CHECK_FALSE(user.sees("overview/done/" + missed));
  user->press("ctrl+h");
  user->click("home/02-zookeeper-basics");
  CHECK(user.sees("home/02-zookeeper-basics*✓"));
  CHECK_FALSE(user.sees("home/course/done/" + missed));
}

TEST_CASE("after a failed quiz on the path, the home page still offers the full course") {
  ReturningUser user(kFullHd);
  user->perform(gui::cmd::OpenPathLesson{"L03"});
  take_checkpoint(user, "00-quick-path", 2);
  user->press("ctrl+h");
  user->press("end");
  CHECK(user.sees("home/checkpoint*4 of 6"));
  user->click("home/full-course");
  CHECK(user.sees("page/title*Chapter 1"));
}

TEST_CASE("Enter runs the main action of the code reviews and the drills") {
  ReturningUser user(GENERATE(kPhone, kLaptop));
  user->perform(gui::cmd::ShowPage{gui::Page::kReviews});
  user.check_legible();
  user->click("reviews/start");
  CHECK(user->app().view().page_items.at(gui::Page::kReviews) == "R01");
  user->perform(gui::cmd::ShowPage{gui::Page::kDrills});
  user.check_legible();
  CHECK(user.sees("drills/start"));
  user->press("enter");
  CHECK(user.sees("drill/all"));
}

TEST_CASE("on a phone, the plan starts with today's work") {
  ReturningUser user(kPhone);
  user->press("i");
  user->click("interview/in/3");
  CHECK(user.sees("interview/start"));
  CHECK(user.sees("plan/L44"));
  CHECK_FALSE(user.sees("interview/minutes/45"));
}

TEST_CASE("the home page shows a chapter's lessons when it is clicked") {
  ReturningUser user;
  user->click("home/06-fencing");
  for (const char* id : {"home/06-fencing", "home/course/L18", "home/checkpoint"}) CHECK(user.sees(id));
}

TEST_CASE("the home page offers today's questions without scrolling") {
  ReturningUser user(GENERATE(kPhone, kLaptop));
  user.finish({"L01"});
  user.restart(1);
  user->click("home/questions*questions today");
  CHECK(user.sees("interview/start"));
}

TEST_CASE("an overview opens the chapter's text at its key points") {
  ReturningUser user;
  const bool has_studied = GENERATE(false, true);
  for (const course::Chapter& chapter : user->app().catalog().shelf.chapters) {
    if (chapter.is_quick_path()) continue;
    CAPTURE(chapter.id, has_studied);
    if (has_studied) user.finish(chapter.lessons);
    user->perform(gui::open_overview(chapter.id));
    user->press("end");
    user->click("overview/read");
    CHECK(user.sees("Key points"));
  }
}

TEST_CASE("Tab reaches a chapter's Copy button, and Enter copies") {
  ReturningUser user;
  user->perform(gui::open_chapter("06-fencing#1"));
  ImGui::SetClipboardText("");
  for (int presses = 0; !user.sees("copy/focused"); ++presses) {
    REQUIRE(presses < 40);
    user->press("tab");
  }
  user->press("enter");
  CHECK_THAT(ImGui::GetClipboardText(), Catch::Contains("ALTER TABLE stock"));
  CHECK(user.sees("Copied"));
}

TEST_CASE("an overview pictures the moment of its first lesson's first question") {
  ReturningUser user;
  user->perform(gui::open_overview("03-fair-lock"));
  user->settle();
  CHECK(user.sees("I hold the lock"));
  CHECK_FALSE(user.sees("not started"));
}

TEST_CASE("the pictures on overviews and the home page are legible") {
  ReturningUser user(GENERATE(kPhone, kLaptop), GENERATE(i18n::Language::kEn, i18n::Language::kZh));
  const auto check = [&](const gui::AnyCommand& show) {
    user->perform(show);
    user->settle();
    user.check_legible();
  };
  for (const course::Chapter& chapter : user->app().catalog().shelf.chapters) {
    CAPTURE(chapter.id);
    check(gui::open_overview(chapter.id));
    for (const std::string& lesson :
         std::span(chapter.lessons).first(chapter.is_quick_path() ? 0 : chapter.core_lessons)) {
      CAPTURE(lesson);
      user->open(course::built_in_file(lesson));
      check(gui::cmd::ShowPage{gui::Page::kHome});
      user.finish({lesson});
    }
  }
}

TEST_CASE("the list of keys starts with those of the screen") {
  ReturningUser user;
  const auto shows = [&](i18n::Key key) { return user.sees(i18n::tr(i18n::Language::kEn, key)); };
  user->press("?");
  CHECK(shows("keys.select"));
  CHECK_FALSE(shows("turn.skip_question"));
  user->press("escape");
  user->open(user->app().catalog().find("L18")->file);
  user->press("?");
  CHECK(shows("turn.skip_question"));
  CHECK_FALSE(shows("keys.select"));
  CHECK_FALSE(shows("gui.keys_do"));
  user->click("keys/all");
  CHECK(shows("gui.keys_time"));
}

TEST_CASE("Esc closes the top bar's menu, and leaves the page open") {
  ReturningUser user;
  user->click("top/more");
  CHECK(user.sees("more/import"));
  user->press("escape");
  CHECK_FALSE(user.sees("more/import"));
  CHECK(user->app().view().page == gui::Page::kHome);
}

TEST_CASE("a search result's title is whole or ends with an ellipsis") {
  ReturningUser user(kPhone);
  user->press("i");  // The home page's picture has an ellipsis of its own.
  user->press("/");
  for (const char letter : std::string("Why does an ensemble usually have an odd number of servers?")) {
    user->input().character(static_cast<uint32_t>(letter));
    user->settle();
  }
  for (int width = 320; width < 480; width += 4) {
    user->size.w = static_cast<float>(width);
    user->settle();
    const gui::Item* row = user->items().find_like("found/Q*");
    REQUIRE(row != nullptr);
    const scene::Rect top_line = {row->rect.x, row->rect.y, row->rect.w, row->rect.h / 2};
    std::string drawn;
    for (const gui::Line& line : user->items().lines()) {
      if (top_line.contains(line.rect.center())) drawn += line.text;
    }
    CAPTURE(width, drawn);
    CHECK((drawn.contains(row->text) || drawn.contains("…")));
  }
}

TEST_CASE("a browser names a file without its folder") {
  const scenario::Problem problem = {"/data/lockstep/progress.json", "", "it is full"};
  platform::Host host;
  CHECK(gui::problem_text(problem, host) == "/data/lockstep/progress.json: it is full");
  host.download_folder = "/downloads";
  CHECK(gui::problem_text(problem, host) == "progress.json: it is full");
  const std::string message = "moved to /data/lockstep/old.json, see /data/a/b.json; /locks/data/x is a znode";
  CHECK(gui::problem_text({problem.file, "", message}, host) ==
        "progress.json: moved to old.json, see b.json; /locks/data/x is a znode");
}

TEST_CASE("a notice of any length leaves the buttons of the top bar free") {
  ReturningUser user;
  user->open(course::built_in_file("L03"));
  gui::View& view = user->app().view();
  view.reading.chapter = "00-quick-path";
  view.reading.document = "L03";
  view.reading.followed_link = true;
  user->settle();
  const gui::Item* const exit = user->items().find("chapter/back");
  REQUIRE(exit != nullptr);
  const scene::Rect button = exit->rect;
  for (std::string text = "Notice"; text.size() < 70; text += " word") {
    user->perform(gui::cmd::ShowNotice{text});
    const std::vector<gui::Line>& lines = user->items().lines();
    const auto line = std::find_if(lines.begin(), lines.end(), [&](const gui::Line& one) { return one.text == text; });
    REQUIRE(line != lines.end());
    CHECK((line->rect.right() <= button.x || line->rect.y >= button.bottom()));
  }
}

TEST_CASE("a notice of success is not shown as a warning") {
  ReturningUser user;
  user->perform(gui::cmd::ExportProgress{});
  CHECK(user->app().view().notice_style.is_success);
  user->perform(gui::cmd::ShowNotice{"Choose an answer first"});
  CHECK_FALSE(user->app().view().notice_style.is_success);
}

}  // namespace
}  // namespace lockstep::layout_test
