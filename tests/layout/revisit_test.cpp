// Replaying a motion and jumping to a visited step, neither of which reveals an answer or changes a score.
#include <optional>
#include <string>

#include "course/catalog/ids.h"
#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/lesson_position.h"
#include "gui/model/signals.h"
#include "gui/player/turns/turn_state.h"
#include "headless.h"
#include "inspection.h"

namespace lockstep::layout_test {
namespace {

/// A learner in the headless window.
class Visitor : public Headless {
 public:
  explicit Visitor(scene::Size window = kLaptop.window) : Headless(window, i18n::Language::kEn) {}

  size_t step() { return gui::step_counter(app().document()).number; }
  course::Session& session() { return *app().document().session(); }
  bool plays_motion() { return app().models().get<turns::TurnState>().display.is_playing(); }
  static std::string step_id(size_t number) { return "lesson/step/" + std::to_string(number); }

  void skip_to_next_stop() {
    perform(gui::cmd::PlayToNextStep{});
    if (app().view().playback.until) perform(gui::cmd::PlayToNextStep{});
  }
  void go_to_question() {
    while (!session().asks()) skip_to_next_stop();
  }
  /// True if a message has moved.
  bool watch_motion() {
    bool has_seen_message = false;
    app().view().playback.change_speed(gui::kFastest);
    while (plays_motion()) {
      frame();
      const auto first = items().all().lower_bound("message/");
      has_seen_message = has_seen_message || (first != items().all().end() && first->first.starts_with("message/"));
    }
    app().view().playback.change_speed(-gui::kFastest);
    settle();
    return has_seen_message;
  }
};

TEST_CASE("the replay button plays the last motion again, and leaves the question open") {
  Visitor learner;
  learner.open(course::built_in_file("L18"));
  CHECK_FALSE(learner.items().find("lesson/replay")->enabled);
  learner.skip_to_next_stop();
  learner.click("lesson/replay");
  CHECK(learner.watch_motion());
  learner.go_to_question();
  const int64_t position = learner.app().document().tape().position();
  learner.click("lesson/replay");
  CHECK(learner.plays_motion());
  learner.watch_motion();
  CHECK(learner.app().document().tape().position() == position);
  CHECK(learner.session().asks());
}

TEST_CASE("heartbeats move while the text about them is on screen") {
  Visitor learner;
  learner.open(course::built_in_file("L04"));
  learner.skip_to_next_stop();
  REQUIRE(learner.items().on_screen("lesson/headline"));
  CHECK(learner.items().on_screen("turn/1"));
  CHECK(learner.watch_motion());
}

TEST_CASE("only visited steps can be clicked, and their answers stay") {
  Visitor learner;
  learner.open(course::built_in_file("L18"));
  learner.go_to_question();
  const size_t asked = learner.step();
  const size_t question = learner.session().beat();
  learner.input().mouse_at(learner.items().find(Visitor::step_id(1))->rect.center());
  learner.settle();
  CHECK(learner.items().hovered() == Visitor::step_id(1));
  learner.click(Visitor::step_id(1));
  CHECK(learner.step() == 1);
  CHECK_FALSE(learner.items().on_screen(Visitor::step_id(asked + 1)));
  learner.click(Visitor::step_id(asked));
  learner.press("ctrl+right");
  REQUIRE(learner.step() == asked);
  REQUIRE(learner.session().choose(question, 0));
  while (learner.app().document().segment() == 0) learner.skip_to_next_stop();
  const size_t furthest = learner.step();
  const course::LessonProgress progress = learner.app().learner().progress_of(*learner.app().document().lesson());

  learner.click(Visitor::step_id(asked));
  CHECK(learner.session().quiz(question).chosen == 0);
  CHECK_FALSE(learner.session().choose(question, 1));
  learner.press("ctrl+left");
  CHECK(learner.step() == asked - 1);
  learner.click(Visitor::step_id(furthest));
  CHECK(learner.step() == furthest);
  const course::LessonProgress later = learner.app().learner().progress_of(*learner.app().document().lesson());
  CHECK(later.answers == progress.answers);
  CHECK(later.studied == progress.studied);
}

TEST_CASE("a jump during the motion to a verdict makes the answer final") {
  Visitor learner;
  learner.open(course::built_in_file("L18"));
  learner.go_to_question();
  const size_t question = learner.session().beat();
  REQUIRE(learner.session().choose(question, 0));
  course::Session ahead = learner.session();
  ahead.reveal(question, learner.app().document().tape());
  const int64_t answered_at = ahead.quiz(question).answer.value_or(course::Answer()).at;
  while (learner.app().view().playback.until.value_or(trace::kNoEvent) < answered_at)
    learner.perform(gui::cmd::PlayToNextStep{});
  REQUIRE_FALSE(learner.session().quiz(question).answer);
  learner.click(Visitor::step_id(1));
  CHECK(learner.step() == 1);
  CHECK_FALSE(learner.session().choose(question, 1));
}

TEST_CASE("the steps before a link's are not visited") {
  Visitor learner;
  learner.open(course::built_in_file("L18"));
  learner.perform(gui::go_to(*learner.app().document().lesson(), {.segment = 1}));
  const size_t linked = learner.step();
  CHECK_FALSE(learner.items().on_screen(Visitor::step_id(1)));
  learner.press("ctrl+left");
  CHECK(learner.step() == linked);
}

TEST_CASE("a phone lists the visited steps") {
  Visitor learner(kPhone.window);
  learner.open(course::built_in_file("L18"));
  learner.go_to_question();
  const size_t asked = learner.step();
  learner.click("lesson/steps");
  CHECK(learner.items().find("menu/step/1")->rect.h >= kPhone.touch);
  CHECK_FALSE(learner.items().on_screen("menu/step/" + std::to_string(asked + 1)));
  learner.click("menu/step/1");
  CHECK(learner.step() == 1);
}

TEST_CASE("a checkpoint plays its run, and goes back to an answered question") {
  Visitor learner;
  learner.perform(gui::cmd::OpenCheckpoint{"06-fencing"});
  learner.perform(gui::cmd::AnswerCheckpoint{});
  learner.click("checkpoint/next");
  CHECK_FALSE(learner.items().on_screen("progress/question/3"));
  learner.click("progress/question/1");
  learner.click("checkpoint/run");
  CHECK(learner.watch_motion());
  CHECK(learner.items().find("lesson/replay")->enabled);
}

}  // namespace
}  // namespace lockstep::layout_test
