// A learner's first hour, a candidate's week and a teacher's lecture, by Continue and with restarts.
#include <cstdlib>
#include <filesystem>
#include <memory>

#include "course/lesson/prose.h"
#include "course/study/exercise.h"
#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/study.h"
#include "gui/study/exercise/exercise_view.h"
#include "gui/study/path/up_next.h"
#include "headless.h"
#include "inspection.h"
#include "returning_user.h"
#include "scenario/reading.h"
#include "support/course_texts.h"

namespace lockstep::layout_test {
namespace {

TEST_CASE("a learner's first hour follows the line, past a skipped question and a restart") {
  ReturningUser user;
  user->click("home/continue");
  user.study("L01");
  user->press("ctrl+c");
  const course::Lesson& first = *user->app().document().lesson();
  CHECK(ImGui::GetClipboardText() == course::plain_text(first.summary.en + "\n\n" + first.conditions.en));
  user->click("lesson/go-on");
  user.master("01-why-locks");
  user.study("L02", false);
  user.restart(1);  // The cards of 1.1 are due, but do not interrupt the line.
  CHECK(user.sees("home/01-why-locks*✓"));
  CHECK(user.sees("home/course/L02*Not finished"));
  user->press("end");
  CHECK(user.sees("home/interview*questions today"));
  user->press("home");
  user->click("home/continue*2.2");
  user.study("L06");
  user->press("w");
  user.master("02-zookeeper-basics");
  for (const char* lesson : {"L41", "L03", "L08"}) {
    user.study(lesson);
    user->click("lesson/go-on");
  }
  CHECK(user.sees(course_texts::quote("L41/title")));
  user.leave_chapter();
  if (gui::exercise_can_run()) {
    CHECK(user.sees("exercise/stage-1"));
    user->click("exercise/java");
    CHECK_THAT(user.file("lockstep-exercise/MyLock.java"), Catch::Contains("class MyLock"));
    user->click("exercise/later");
  }
  user.restart();
  user->click("home/continue*Checkpoint");
  user.master("03-fair-lock");
  user.finish({"L09", "L10", "L11", "L14"});
  user.restart();
  CHECK(user.sees("home/continue*" + course_texts::headings("04").front()));
  user->click("top/more");
  user->click("more/revision");
  CHECK_THAT(user.file("lockstep-revision.html"), Catch::Contains("<h3>2.2 ") && !Catch::Contains("<h3>5.1"));
}

TEST_CASE("a passed exercise leads to the checkpoint") {
  ReturningUser user;
  user.finish({"L41", "L03", "L08"});
  user->click("home/continue");
  user.leave_chapter();
  if (gui::exercise_can_run()) {
    const course::ExerciseStage& stage = course::exercise_stages().front();
    user->perform(gui::cmd::ImportProgress{course::exercise_progress(stage, stage.cases)});
    user->click("exercise/continue");
  }
  CHECK(user->app().view().page == gui::Page::kCheckpoint);
}

TEST_CASE("the line keeps its place after a user's own lesson and after a checkpoint") {
  ReturningUser user;
  user.finish({"L24", "L25", "L26", "L27", "M01@mine"});
  CHECK(user.sees("home/continue*" + course_texts::headings("08").front()));
  user->perform(gui::cmd::OpenCheckpoint{"06-fencing"});
  user.master("06-fencing");
  user.master("07-idempotency");
}

/// From the home page, and back to it.
void do_next_entry(ReturningUser& user, const course::PlanEntry& entry) {
  using Kind = course::PlanEntry::Kind;
  user->click("home/continue");
  if (entry.kind == Kind::kLesson) {
    REQUIRE(user->app().document().id() == entry.id);
    if (entry.id == "L44") {
      user.study(entry.id, false);
    } else {
      user.finish({entry.id});
    }
  } else if (entry.kind == Kind::kCards) {
    user->click("card/open");
    user->press("enter");  // This one is missed.
    course::Progress known;
    for (const std::string& card : entry.cards) known.cards[card][user->app().learner().today()] = course::Recall::kAll;
    user->perform(gui::cmd::ImportProgress{known});
  } else if (entry.kind == Kind::kReview) {
    user->click("review/no-bug");
  } else if (entry.kind == Kind::kReading) {
    CHECK(user->app().view().page == gui::Page::kChapter);
  } else if (entry.kind == Kind::kRevisionSheet) {
    CHECK_THAT(user.file("lockstep-revision.html"), Catch::Contains("Frequent questions"));
  } else {
    REQUIRE(user.sees("interview/mock"));
    user->press("enter");
    CHECK(user.sees("mock/answer"));
    user->click("mock/round");
    user->click("review/no-bug");
    user->click("mock/stop");  // Its report stays open.
  }
  user->press("ctrl+h");
}

TEST_CASE("a candidate's week follows the plan by Continue, with a restart each day", "[slow]") {
  ReturningUser user;
  user->click("area/interview");
  user->click("interview/in/7");
  user->press("ctrl+h");
  for (int days = 7; days > 0; --days) {
    CAPTURE(days);
    CHECK(user.sees("Interview in " + std::to_string(days)));
    const course::StudyDay today = user->app().learner().planned_today();
    for (const course::PlanEntry& entry : today.entries) do_next_entry(user, entry);
    for (const course::PlanEntry& entry : user->app().learner().planned_today().entries) {
      CAPTURE(entry.id, entry.kind);
      CHECK(entry.done);
    }
    user.restart();
    CHECK(user.sees("You are done for today."));
    user.restart(1);
  }
  CHECK(user.sees("Your interview is today"));
  CHECK(user.progress().mock_interviews.size() == 2);
  for (const char* lesson : {"L27", "L36", "L43", "L45"}) CHECK(course::is_finished(user.progress(), lesson));
}

TEST_CASE("the home page shows every chapter and the plan legibly") {
  const Sizes sizes = GENERATE(kPhone, kSmallLaptop, kFullHd);
  ReturningUser user(sizes, GENERATE(i18n::Language::kEn, i18n::Language::kZh));
  CAPTURE(sizes.window.w, user->app().view().chinese());
  user.finish({"L01"});
  for (const course::Chapter& chapter : user->app().catalog().shelf.chapters) {
    if (chapter.is_quick_path()) continue;
    user->click("home/" + chapter.id);
    CHECK(user.sees("home/course/" + chapter.lessons.front()));
    user.check_legible();
  }
  user->perform(gui::cmd::SetInterviewDay{user->app().learner().today() + 4});
  user.check_legible();
  CHECK(user->app().view().clock_s < 0);
}

TEST_CASE("a teacher presents a lecture from the home page, and continues it after a restart") {
  ReturningUser user;
  const auto present = [&] {
    user->click("area/teach");
    user->click("teach/lecture-45");
    REQUIRE(user->app().view().presenter.on());
  };
  present();
  CHECK(user->app().view().presenter.text_slide == 0);
  for (int presses = 0; user->app().document().id() != "L08"; ++presses) {
    REQUIRE(presses < 150);
    user->press("right");
  }
  user->press("escape");
  user->open(user->app().catalog().find("L04")->file);  // Presenting this alone must not move the lecture.
  user->press("f5");
  user.restart();
  present();
  CHECK(user->app().document().id() == "L08");
  CHECK(user.progress().lessons.empty());
}

}  // namespace
}  // namespace lockstep::layout_test
