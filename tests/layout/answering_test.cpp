// An answer plays at once, and its verdict appears where the run decides it.
#include <algorithm>
#include <string>

#include "course/catalog/ids.h"
#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "headless.h"
#include "inspection.h"
#include "platform/data_folder.h"

namespace lockstep::answering_test {
namespace {

namespace cmd = gui::cmd;

class Answerer : public layout_test::Headless {
 public:
  Answerer() : Headless(layout_test::kLaptop.window, i18n::Language::kEn) {}

  bool sees(const std::string& text) { return items().on_screen(text); }
  const course::Session& session() { return *app().document().session(); }

  void watch() {
    constexpr int kFramesMax = 1000;
    app().view().playback.speed = gui::kFastest;
    for (int frames = 0; app().moving(); ++frames) {
      REQUIRE(frames < kFramesMax);
      frame();
    }
    settle();
  }

  /// In the test lesson, the step "expired" lies between this question and its verdict at "takeover".
  void go_to_question() {
    open(platform::data_folder() + "/tests/gui/drives/lessons/M90-stale-write.json");
    while (!sees("lesson/option/1")) {
      press("enter");
      watch();
    }
  }

  /// Skips the questions before the first that has options to choose from. Returns its number.
  size_t go_to_checkpoint_choice() {
    perform(cmd::OpenCheckpoint{"06-fencing"});
    while (!sees("Choose one answer")) {
      REQUIRE(sees("checkpoint/skip"));
      press("ctrl+enter");
      press("enter");
    }
    return app().models().get<gui::CheckpointState>().shown + 1;
  }

  /// The second key comes in the frame after the first.
  void press_together(const std::string& first, const std::string& second) {
    app().wait_out_press_guard();
    for (const std::string& name : {first, second}) {
      gui::KeyPress press;
      REQUIRE(gui::key_named(name, press));
      input().key(press, true);
      input().key(press, false);
    }
    settle();
  }
};

TEST_CASE("an answer plays through the steps before its verdict, which count as viewed") {
  Answerer learner;
  learner.go_to_question();
  if (GENERATE(true, false)) learner.press("shift+u");
  if (GENERATE(true, false)) {
    learner.click("lesson/option/1");
  } else {
    learner.press("1");
  }
  CHECK(learner.app().view().playback.until);
  CHECK_FALSE(learner.sees("lesson/verdict*Both"));
  learner.watch();
  CHECK(learner.session().shown().id == "takeover");
  CHECK(learner.sees("lesson/verdict"));
  CHECK(learner.sees("Back shows the steps between"));
  const course::LessonProgress progress = learner.app().learner().progress_of(*learner.app().document().lesson());
  CHECK(progress.studied.contains("expired"));
  CHECK(progress.answers.size() == 1);
  learner.press("pageup");
  CHECK(learner.session().shown().id == "expired");
}

TEST_CASE("a skipped question leads to the next step, and not to its verdict") {
  Answerer learner;
  learner.go_to_question();
  learner.press("ctrl+enter");
  learner.watch();
  CHECK(learner.session().shown().id == "expired");
}

TEST_CASE("on a slide, an answer waits for Next, which shows every step") {
  Answerer teacher;
  teacher.go_to_question();
  teacher.perform(cmd::TogglePresenter{});
  teacher.press("1");
  teacher.watch();
  CHECK(teacher.session().shown().id == "paused");
  teacher.press("enter");
  teacher.watch();
  CHECK(teacher.session().shown().id == "expired");
}

TEST_CASE("Enter right after an answer does not skip a lesson's motion") {
  Answerer learner;
  learner.go_to_question();
  learner.press_together("1", "enter");
  CHECK(learner.app().view().playback.until);
}

TEST_CASE("a checkpoint's option answers at once, and is marked only when its run has played") {
  Answerer learner;
  const std::string number = std::to_string(learner.go_to_checkpoint_choice());
  const auto is_marked = [&] { return learner.sees("mark/right/" + number) || learner.sees("mark/wrong/" + number); };
  learner.press_together("1", "enter");
  CHECK(learner.sees("checkpoint/playing"));
  CHECK_FALSE(learner.sees("lesson/verdict"));
  CHECK_FALSE(is_marked());
  if (GENERATE(true, false)) {
    learner.press("enter");
  } else {
    learner.watch();
  }
  CHECK(learner.sees("lesson/verdict"));
  CHECK(is_marked());
}

TEST_CASE("a code review judges a line at once, and a fix when its run has played") {
  Answerer learner;
  learner.open(course::built_in_file("R03"));
  learner.click("review/line/1");
  CHECK(learner.sees("✗ Not quite. The right answer: "));
  CHECK_FALSE(learner.sees("review/fix/1"));
  learner.press("enter");
  CHECK_FALSE(learner.sees("lesson/verdict"));
  learner.press("down");
  CHECK_FALSE(learner.sees("lesson/verdict"));
  learner.press_together("2", "enter");
  CHECK(learner.app().moving());
  CHECK_FALSE(learner.sees("lesson/verdict"));
  learner.watch();
  CHECK(learner.sees("That works"));
  CHECK(learner.sees("client/B"));
  learner.click("review/back");
  CHECK(learner.sees("review/watch"));
}

TEST_CASE("the run of each fix in a code review ends in the verdict that is saved") {
  for (size_t fix = 0; fix < 3; ++fix) {
    Answerer learner;
    for (const course::Lesson& lesson : learner.app().catalog().shelf.reviews) {
      if (!lesson.review || fix >= lesson.review->fixes.size()) continue;
      CAPTURE(lesson.id, fix);
      learner.open(lesson.file);
      for (const std::string& key : {std::string("0"), std::string("enter"), std::to_string(fix + 1)})
        learner.press(key);
      learner.watch();
      const bool is_right =
          learner.app().learner().progress().reviews.at(lesson.id).fix.value_or(course::ReviewAnswer()).right;
      CHECK(is_right == (fix == lesson.review->right_fix));
      CHECK(learner.sees(is_right ? "That works" : "That does not solve it"));
    }
  }
}

}  // namespace
}  // namespace lockstep::answering_test
