// The shipped lectures with a clicker, and free play from their slides.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "course/assessment/homework_link.h"
#include "course/lecture/lecture.h"
#include "gui/model/commands/homework.h"
#include "gui/model/commands/presenter.h"
#include "gui/player/homework.h"
#include "gui/player/turns/turn_state.h"
#include "gui/teaching/lecture/resume.h"
#include "returning_user.h"

namespace lockstep::layout_test {
namespace {

/// By lesson and step: each option, or each slider setting's outcome or value, in the order of playing.
using Played = std::map<std::string, std::vector<std::string>>;

/// Presses PageDown, and again to skip each motion.
void page_down(ReturningUser& user) {
  const auto& turn = user->app().models().get<turns::TurnState>();
  user->press("pagedown");
  while (user->app().view().playback.until || turn.is_trying || turn.is_sweeping) user->press("pagedown");
}

/// Empty if nothing has been played on the slide.
std::string played_now(ReturningUser& user) {
  const auto& turn = user->app().models().get<turns::TurnState>();
  if (const auto& outcome = user->app().view().tried; outcome && turn.turn != nullptr)
    return "option " + std::to_string(outcome->option);
  if (!turn.experiment || !turn.has_varied) return {};
  const script::Vary& vary = turn.experiment->vary();
  if (const auto outcome = turn.experiment->current().outcome) return "outcome " + std::to_string(*outcome);
  return std::to_string(vary.sliders.front().value_at(turn.experiment->positions().front()));
}

Played give_lecture(const std::string& name) {
  ReturningUser user;
  user->perform(gui::cmd::PresentLecture{lecture::find_plan(name)});
  const size_t last_part = user->app().models().get<lecture::Plan>().parts.size() - 1;
  Played played;
  for (int presses = 0; user->app().view().presenter.text_slide != last_part; ++presses) {
    REQUIRE(presses < 400);
    page_down(user);
    const gui::Document& document = user->app().document();
    if (user->app().view().presenter.text_slide || user.sees("comparison/left")) continue;
    if (const std::string now = played_now(user); !now.empty())
      played[document.id() + " " + document.session()->shown().id].push_back(now);
  }
  return played;
}

void check_played(Played played, const Played& asked) {
  CHECK(played.size() == asked.size());
  for (const auto& [step, plays] : asked) {
    INFO(step);
    CHECK(played[step] == plays);
  }
}

void go_to_step(ReturningUser& user, const std::string& id) {
  for (int presses = 0; user->app().document().session()->shown().id != id; ++presses) {
    REQUIRE(presses < 100);
    page_down(user);
  }
}

void present_lesson(ReturningUser& user, const std::string& id) {
  user->perform(gui::cmd::PresentFiles{{user->app().catalog().find(id)->file}});
}

TEST_CASE("PageDown alone plays what the shipped lectures ask for, and each act that a lesson does not perform") {
  Played asked = {{"L03 set-watch", {"option 1", "option 0"}},
                  {"L03 watch-chain", {"option 1", "option 0"}},
                  {"L08 choose-watch", {"option 0", "option 1"}},
                  {"L08 more-waiters", {"14"}},
                  {"L04 session-closed", {"option 1", "option 0"}},
                  {"L04 lock-kept", {"option 0", "option 1"}},
                  {"L04 outage-length", {"outcome 0", "outcome 1", "outcome 0"}},
                  {"L18 first-write", {"option 1", "option 0"}},
                  {"L18 pause-length", {"outcome 0", "outcome 2", "outcome 0"}}};
  check_played(give_lecture("lecture-45"), asked);
  asked["L09 when-b-leaves"] = {"outcome 0", "outcome 1"};
  asked["L15 before-create"] = {"option 1", "option 0"};
  for (const char* act : {"L09 choose-fix", "L15 deadlock", "L24 stock-wrong", "L27 script-deletes-nothing"})
    asked[act] = {"option 0", "option 1"};
  asked["L27 b-polls"] = {"option 1", "option 0"};
  check_played(give_lecture("lecture-90"), asked);
}

TEST_CASE("without a plan, Next ends with every slider at its end") {
  ReturningUser user;
  present_lesson(user, "L18");
  go_to_step(user, "pause-length");
  const auto& turn = user->app().models().get<turns::TurnState>();
  std::vector<std::vector<size_t>> positions;
  for (page_down(user); turn.experiment; page_down(user)) positions.push_back(turn.experiment->positions());
  REQUIRE(positions.size() > 2);
  CHECK(positions.back() == std::vector<size_t>{30, 4});  // 16 s and 12 s
}

TEST_CASE("a fault on a slide plays freely, and each key for going back returns to that slide") {
  ReturningUser user;
  present_lesson(user, "L18");
  go_to_step(user, "a-paused");
  for (const char* back : {"escape", "f5", "pageup", "ctrl+b"}) {
    INFO(back);
    user->press("k");
    CHECK(user->app().view().screen.kind == screen::Kind::kSlide);
    CHECK(user.sees("light/1"));
    user->press("pagedown");
    user->press("pagedown");
    CHECK(user.sees("A crashes"));
    CHECK_FALSE(user.sees("caption/option/1"));
    user->press(back);
    REQUIRE(user->app().view().presenter.on());
    CHECK(user.sees("Lesson step 3 of"));
    CHECK(user.sees("caption/option/1"));
  }
}

TEST_CASE("every kind of slide is the same after free play") {
  ReturningUser user;
  user->perform(gui::cmd::PresentLecture{lecture::find_plan("lecture-45")});
  const auto slide = [&] {
    std::vector<std::string> items;
    for (const auto& [id, item] : user->items().all()) items.push_back(id + " " + item.text);
    return items;
  };
  for (int presses = 0; user->app().document().id() != "L04"; ++presses) {
    REQUIRE(presses < 100);
    const std::vector<std::string> before = slide();
    user->press("ctrl+b");
    REQUIRE(user.sees("free/lesson"));
    user->press("escape");
    REQUIRE_THAT(slide(), Catch::Equals(before));
    page_down(user);
  }
}

TEST_CASE("after Esc, the sandbox's key still plays on from the lecture, and F5 returns") {
  ReturningUser user;
  present_lesson(user, "L18");
  go_to_step(user, "a-paused");
  user->press("escape");
  user->press("ctrl+b");
  CHECK(user->app().document().is_on_detour());
  user->press("f5");
  CHECK(user->app().view().presents_picture());
  CHECK(user.sees("Lesson step 3 of"));
}

TEST_CASE("Tab on a slide marks a client that the slide shows") {
  ReturningUser user;
  present_lesson(user, "L03");
  go_to_step(user, "set-watch");
  for (const char* client : {"A", "B", "C", "A"}) {  // D has not started.
    user->press("tab");
    CHECK(user.sees(std::string("selected/") + client));
  }
}

TEST_CASE("the class's answers and steps stay out of the teacher's progress, also after Esc") {
  ReturningUser teacher;
  teacher->open(course::built_in_file("L03"));
  teacher->press("f5");
  for (int presses = 0; presses < 40; ++presses) teacher->press("pagedown");
  teacher->press("escape");
  REQUIRE_FALSE(teacher->app().view().presenter.on());
  CHECK(teacher.progress().lessons.empty());
}

TEST_CASE("F5 in the sandbox keeps its picture") {
  ReturningUser user;
  user->press("ctrl+b");
  user->press("f5");
  CHECK(user->app().view().presents_picture());
  CHECK(user.sees("light/1"));
}

TEST_CASE("the notes warn once before they open on the only screen") {
  ReturningUser user;
  present_lesson(user, "L18");
  user->app().view().presenter.has_one_screen = true;
  user->press("n");
  CHECK_FALSE(user->app().view().presenter.notes);
  user->press("n");
  CHECK(user->app().view().presenter.notes);
}

TEST_CASE("a start offers an interrupted lecture until the teacher declines") {
  ReturningUser user;
  user->perform(gui::cmd::PresentLecture{lecture::find_plan("lecture-45")});
  go_to_step(user, "a-releases");
  user.restart();
  CHECK(user.sees("lecture/resume*3.2, step 10"));
  user->press("f5");
  CHECK(user.sees("Lesson step 10 of"));
  user.restart();
  user->press("escape");
  CHECK(user.sees("home/continue"));
  user.restart();
  CHECK_FALSE(user.sees("lecture/resume"));
  CHECK(user.sees("home/lecture*3.2, step 10"));
  user->click("area/teach");
  user->click("teach/resume/1");
  CHECK(user.sees("Lesson step 10 of"));
}

TEST_CASE("a slide's motion never says that it goes back to the lesson") {
  ReturningUser user;
  present_lesson(user, "L04");
  const auto& turn = user->app().models().get<turns::TurnState>();
  int returns = 0;
  for (int presses = 0; user->app().document().session()->shown().id != "c-waits"; ++presses) {
    REQUIRE(presses < 100);
    user->press("pagedown");
    returns += turn.returns ? 1 : 0;
    CHECK_FALSE(user.sees("Back to the lesson"));
  }
  CHECK(returns > 0);
}

TEST_CASE("a double click on Submit stays at the result of a homework checkpoint") {
  ReturningUser user;
  user->perform(gui::cmd::OpenHomework{assessment::built_in_assignment("homework-45-v3")});
  user->perform(gui::cmd::StartHomework{"Ann"});
  user->click("homework/item/checkpoint:00-quick-path");
  const auto& homework = user->app().models().get<gui::Homework>();
  const course::Checkpoint checkpoint = homework.checkpoints.at(homework.open_checkpoint.value_or(0));
  int submitted = 0;
  for (size_t index = 0; index < checkpoint.questions.size(); ++index) {
    const course::CheckpointQuestion& question = checkpoint.questions[index];
    if (question.kind == course::QuestionKind::kNumber) {
      user->perform(gui::cmd::AnswerHomeworkQuestion{index, question.right});
    } else {
      user->click("checkpoint/option/" + question.options.front().id);
      const scene::Point button = user->items().find_like("checkpoint/submit")->rect.center();
      user->click("checkpoint/submit");
      user->drag({button});
      ++submitted;
    }
    for (int frames = 0; !user.sees("lesson/verdict"); ++frames) {
      REQUIRE(frames < 3000);
      user->frame();
    }
    CHECK(homework.work_on(homework.open_checkpoint.value_or(0)).answers.size() == index + 1);
    user->press("enter");
  }
  CHECK(submitted > 0);
}

TEST_CASE("presenting with voting asks for the address before it listens") {
  ReturningUser user;
  user->click("area/teach");
  user->click("teach/lecture-45/voting");
  CHECK(user.sees("vote/address/127.0.0.1"));
  CHECK_FALSE(user->app().view().presenter.has_voters);
}

}  // namespace
}  // namespace lockstep::layout_test
