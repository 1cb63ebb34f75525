// What the learner chooses in the window is played, held and explained.
#include "course/catalog/ids.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/player/places.h"
#include "gui/player/turns/turn_state.h"
#include "headless.h"
#include "inspection.h"
#include "support/course_texts.h"

namespace lockstep::layout_test {
namespace {

constexpr size_t kStaleWriteStep = 13;

class Chooser : public Headless {
 public:
  explicit Chooser(const std::string& id) : Headless(kLaptop.window, i18n::Language::kEn) {
    open(course::built_in_file(id));
  }

  storyboard::Stop stop() { return screen::shown_stop(app().document(), app().view()); }
  storyboard::Tone tone() { return stop().consequence.value_or(storyboard::Consequence()).tone; }
  const turns::TurnState& turn() { return app().models().get<turns::TurnState>(); }

  /// Returns the captions of the motion.
  std::vector<std::string> watch() {
    constexpr int kFramesMax = 600;
    std::vector<std::string> captions;
    for (int frames = 0; turn().display.is_playing(); ++frames) {
      REQUIRE(frames < kFramesMax);
      captions = turn().display.captions();
      frame();
    }
    settle();
    return captions;
  }

  int64_t stock() {
    REQUIRE(app().view().tried != nullptr);
    return app().view().tried->branch.run.last().resources.at("db").value;
  }
};

TEST_CASE("accepting the stale write is played and held, and only that first pick counts") {
  Chooser window("L18");
  window.perform(gui::cmd::ShowRouteStep{kStaleWriteStep});
  const std::string way = GENERATE("turn/1", "lesson/option/1", "1");
  if (way == "1") {
    window.press(way);
  } else {
    window.click(way);
  }
  CHECK_FALSE(window.items().on_screen("lesson/outcome"));
  CHECK(window.items().on_screen("your choice"));
  CHECK_FALSE(window.watch().empty());
  CHECK(window.items().on_screen("lesson/outcome"));
  CHECK(window.stock() == 60);
  CHECK(window.tone() == storyboard::Tone::kHarmful);

  window.click("lesson/option/2");
  window.press("enter");  // It skips the motion, not the outcome.
  CHECK(window.stock() == 40);
  CHECK(window.tone() == storyboard::Tone::kGood);
  const auto marks = window.app().learner().progress_of(*window.app().document().lesson()).answers;
  CHECK_FALSE(marks.empty());
  for (const auto& [question, is_right] : marks) CHECK_FALSE(is_right);

  window.press("enter");
  CHECK(window.watch().empty());  // The rejection has been seen, and is not played again.
  CHECK(window.stop().id == "write-rejected");
  CHECK(window.stop().outcome.value_or(storyboard::Outcome()).judgment == storyboard::Judgment::kWrong);
}

TEST_CASE("Back closes an outcome, and Continue says that the lesson takes its own option") {
  Chooser window("L18");
  window.perform(gui::cmd::ShowRouteStep{1});
  window.press("2");
  window.click("lesson/back");
  CHECK(window.stop().id == "first-write");
  CHECK(window.items().on_screen("turn/2"));
  window.click("lesson/action/2");
  window.watch();
  window.press("enter");
  CHECK(
      window.items().on_screen("Back to the lesson: " + course_texts::quote("L18/steps/first-write/turn/act/0/label")));
  window.watch();
  CHECK(window.stop().id == "a-paused");
  CHECK(window.app().document().snapshot().clients.at("B").process == trace::Process::kRunning);
}

TEST_CASE("Details says that it does not show the outcome, and the arrow keys leave it as Back and Continue do") {
  Chooser window("L18");
  window.perform(gui::cmd::ShowRouteStep{1});
  for (const char* key : {"2", "enter", "shift+u"}) window.press(key);
  CHECK(window.items().on_screen("own run"));
  window.press("shift+u");
  CHECK(window.items().on_screen("lesson/outcome"));
  window.press("left");
  CHECK(window.items().on_screen("turn/2"));
  for (const char* key : {"2", "enter", "right"}) window.press(key);
  window.watch();
  CHECK(window.stop().id == "a-paused");
}

TEST_CASE("a safe outcome of a wrong answer says that the answer is wrong") {
  Chooser window("L22");
  window.perform(gui::cmd::ShowRouteStep{2});
  window.click("lesson/option/1");
  window.watch();
  CHECK(window.tone() != storyboard::Tone::kHarmful);
  CHECK(window.items().on_screen("✗ Not quite."));
}

TEST_CASE("the side panel says something from the first frame of a motion") {
  Chooser window("L18");
  window.press("enter");
  REQUIRE(window.turn().display.is_playing());
  CHECK(window.items().on_screen("Watch what happens next"));
}

TEST_CASE("a teacher plays any option on the slide") {
  Chooser window("L18");
  window.perform(gui::cmd::TogglePresenter{});
  window.perform(gui::cmd::ShowRouteStep{kStaleWriteStep});
  window.press("1");
  window.watch();
  CHECK(window.stock() == 60);
  window.click("caption/option/2");
  window.watch();
  CHECK(window.stock() == 40);
}

TEST_CASE("a wrong fix of a code review replays the bug") {
  Chooser window("R03");
  for (const char* key : {"0", "enter", "3"}) window.press(key);
  CHECK_FALSE(window.watch().empty());
  REQUIRE(window.tone() == storyboard::Tone::kHarmful);
  CHECK(window.app().view().tried->option == 2);
}

}  // namespace
}  // namespace lockstep::layout_test
