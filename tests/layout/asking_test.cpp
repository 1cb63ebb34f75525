// A question is asked before it is told, gets its mark first, and is never lost to a key.
#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "course/catalog/ids.h"
#include "course/lesson/places.h"
#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/study.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/lesson_position.h"
#include "gui/player/stop/stop_view.h"
#include "gui/player/turns/turn_state.h"
#include "gui/study/path/up_next.h"
#include "gui/widgets/client_names.h"
#include "headless.h"
#include "inspection.h"
#include "support/course_texts.h"

namespace lockstep::asking_test {
namespace {

namespace cmd = gui::cmd;

/// Looks at each screen until its motion has ended.
class Person : public layout_test::Headless {
 public:
  Person()
      : Headless(
            gui::GuiOptions{.language = i18n::Language::kEn, .size = layout_test::kLaptop.window, .welcomes = true}) {}

  bool sees(const std::string& text) { return items().on_screen(text); }
  const turns::TurnState& turn() { return app().models().get<turns::TurnState>(); }

  /// Differs from stop to stop, and between a question, its outcomes and its verdict.
  std::string screen() { return app().title() + app().models().get<stop::StopView*>()->content_id(); }

  void wait(int frames) {
    for (; frames > 0; --frames) frame();
  }

  /// Lets a motion end, and then looks for a moment.
  void look() {
    constexpr int kLookFrames = 20;
    app().view().playback.speed = gui::kFastest;
    for (int frames = 0; app().moving(); ++frames) {
      REQUIRE(frames < 5000);
      frame();
    }
    wait(kLookFrames);
  }

  void open_at(const std::string& id, const std::string& step) {
    open(course::built_in_file(id));
    const course::Lesson& lesson = *app().document().lesson();
    perform(gui::go_to(lesson, course::usual_place(lesson, course::index_of(lesson.beats, step))));
    look();
  }

  void choose(const std::string& key) {
    press(key);
    look();
  }

  void press_enter_twice() {
    press("enter");
    wait(4);
    press_at_once("enter");
  }

  /// For a second and a half, with a keyboard's usual delay and rate.
  void hold_enter() {
    gui::KeyPress enter;
    REQUIRE(gui::key_named("enter", enter));
    input().key(enter, true);
    wait(30);
    for (int repeat = 0; repeat < 30; ++repeat) {
      input().key(enter, true);
      wait(2);
    }
    input().key(enter, false);
    frame();
  }
};

/// Answers whatever is asked with its first option, or with the next one after a mistake. False if nothing is.
bool answer_anything(Person& person, size_t& option) {
  if (person.sees("checkpoint/skip")) {
    person.choose("ctrl+enter");
    return true;
  }
  if (person.app().view().page != gui::Page::kNone) return false;  // The lesson behind it may be asking.
  if (person.turn().offers_retry) ++option;
  if (!person.turn().awaits_choice) return false;
  person.choose(std::to_string(std::exchange(option, 0) + 1));
  return true;
}

/// The screens of the 30-minute path and its checkpoint, as they come to rest.
std::vector<std::string> walk_path(void (*go_on)(Person&)) {
  Person person;
  std::vector<std::string> screens;
  size_t option = 0;
  for (person.look(); !person.sees("checkpoint/retry"); person.look()) {
    INFO(person.screen());
    REQUIRE(screens.size() < 250);
    screens.push_back(person.screen() + (person.sees("lesson/verdict") ? " verdict" : "") +
                      (person.sees("lesson/copy") ? " recap" : ""));
    if (!answer_anything(person, option)) go_on(person);
  }
  return screens;
}

size_t count_with(const std::vector<std::string>& screens, const std::string& ending) {
  return static_cast<size_t>(
      std::count_if(screens.begin(), screens.end(), [&](const std::string& one) { return one.ends_with(ending); }));
}

TEST_CASE("double presses and a held key meet every question, verdict and recap of the path") {
  const std::vector<std::string> careful = walk_path([](Person& person) { person.press("enter"); });
  CHECK(count_with(careful, " recap") == 4);
  CHECK(count_with(careful, " verdict") >= 10);
  CHECK(walk_path([](Person& person) { person.press_enter_twice(); }) == careful);
  CHECK(walk_path([](Person& person) { person.hold_enter(); }) == careful);
}

TEST_CASE("a press that comes as a motion ends, and the second of a double click, do not leave the screen") {
  Person person;
  person.open_at("L18", "session-expired");
  person.press("enter");
  while (person.app().view().playback.until) person.frame();
  const std::string arrived = person.screen();
  person.press_at_once("enter");
  person.click_at_once("lesson/next");
  person.look();
  CHECK(person.screen() == arrived);
}

TEST_CASE("Enter does not skip a question, and Ctrl+Enter does") {
  Person person;
  person.open_at("L18", "a-paused");
  const std::string question = person.screen();
  for (const char* key : {"enter", "pagedown", "w"}) {
    person.choose(key);
    CHECK(person.screen() == question);
    CHECK(person.sees("Choose an answer first"));
  }
  person.choose("ctrl+enter");
  CHECK(person.screen() != question);
}

TEST_CASE("the reminder to answer does not cover the clients that the question is about") {
  Person person;
  person.open_at("L03", "set-watch");
  person.choose("enter");
  const std::vector<gui::Line>& lines = person.items().lines();
  const auto reminder = std::find_if(lines.begin(), lines.end(), [](const gui::Line& line) {
    return line.text.starts_with("Choose an answer first");
  });
  REQUIRE(reminder != lines.end());
  CHECK(reminder->rect.bottom() <= person.app().models().get<stop::StopView*>()->panes().stage.y);
}

TEST_CASE("the explanation of a played pick is headed by its question, and does not repeat its mark") {
  Person person;
  person.open_at("L03", "set-watch");
  person.click("turn/1");
  person.look();
  REQUIRE(person.sees("Correct"));
  person.choose("enter");
  CHECK(person.sees("Each waiter should watch its predecessor"));
  CHECK(person.sees("Which watch wakes C only when needed?"));
  CHECK_FALSE(person.sees("Correct"));
}

TEST_CASE("the buttons on the nodes of a queue form a column") {
  Person person;
  person.open_at("L03", "set-watch");
  const auto left_of = [&person](const char* id) {
    const gui::Item* button = person.items().find(id);
    REQUIRE(button != nullptr);
    return button->rect.x;
  };
  CHECK(left_of("turn/2") == left_of("turn/1"));
  CHECK(left_of("turn/3") == left_of("turn/1"));
}

TEST_CASE("after a wrong action the main button leads to another try, and another line says that it rewinds") {
  Person person;
  person.open_at("L08", "choose-watch");
  const std::string question = person.screen();
  person.choose("1");
  REQUIRE(person.sees("lesson/retry*Try again"));
  CHECK(person.sees("lesson/back*Back"));
  person.choose("enter");
  CHECK(person.screen() == question);
  CHECK_FALSE(person.sees("lesson/verdict"));
  person.choose("2");
  CHECK_FALSE(person.sees("lesson/retry"));

  person.open_at("L18", "first-write");
  person.choose("2");
  CHECK(person.sees("lesson/next*Rewind, then: " + course_texts::quote("L18/steps/first-write/turn/act/0/label")));
}

TEST_CASE("a pick is marked at once, and trying another option keeps the mark") {
  Person person;
  person.open(course::built_in_file("L22"));
  while (!person.sees("lesson/option/1")) person.choose("enter");
  person.choose("3");
  CHECK(person.sees("✗ Not quite. The right answer: " + course_texts::quote("L22/steps/b-reads/predict/options/1")));
  person.choose("1");
  CHECK(person.sees("✗ Your first answer was wrong."));
  person.choose("enter");
  CHECK_FALSE(person.sees("✗"));
}

TEST_CASE("a slider states its conclusion only once its goal is reached") {
  Person person;
  person.open_at("L18", "pause-length");
  const auto slide_to = [&](size_t slider, int64_t position) { person.perform(cmd::MoveSlider{slider, position}); };
  slide_to(0, 6);
  CHECK(person.sees("lesson/next*Do it for me"));
  slide_to(0, 99);
  CHECK_FALSE(person.sees("lesson/conclusion"));  // The step also asks for another timeout.
  slide_to(1, 2);
  slide_to(0, 0);
  CHECK(person.sees("lesson/goal"));
  CHECK(person.sees("lesson/conclusion"));
  CHECK_FALSE(person.sees("lesson/next*Do it for me"));
}

TEST_CASE("the recap waits for the last step's task") {
  Person person;
  person.open(course::built_in_file("L05"));
  size_t option = 0;
  for (person.look(); !person.app().document().at_lesson_end(); person.look()) {
    if (!answer_anything(person, option)) person.press("enter");
  }
  CHECK_FALSE(person.sees("lesson/copy"));
  CHECK_FALSE(person.sees("lesson/finished"));
  person.choose("enter");
  while (person.turn().is_sweeping) person.frame();
  person.look();
  CHECK(person.sees("lesson/copy"));
}

TEST_CASE("the recap follows the right choice on a last step") {
  Person person;
  person.open_at("L28", "one-more-crash");
  CHECK_FALSE(person.sees("lesson/copy"));
  person.choose("2");
  CHECK(person.sees("lesson/copy"));
  CHECK(person.sees("lesson/go-on"));
}

TEST_CASE("steps that only repeat an outcome are passed over, and count as viewed") {
  Person person;
  person.open(course::built_in_file("L09"));
  std::set<std::string> steps;
  size_t option = 0;
  for (person.look(); !person.sees("comparison/left"); person.look()) {
    steps.insert(person.app().document().session()->shown().id);
    if (!answer_anything(person, option)) person.press("enter");
  }
  CHECK(steps.contains("two-holders"));
  CHECK_FALSE(steps.contains("c-watches-a"));
  CHECK(person.app().learner().progress().lessons.at("L09").finished);
}

TEST_CASE("a wrong answer in a checkpoint is called wrong beside its premise, and can be seen again") {
  Person person;
  person.perform(cmd::OpenCheckpoint{"03-fair-lock"});
  person.perform(cmd::AnswerCheckpoint{int64_t{-7}});
  CHECK(person.app().view().page == gui::Page::kCheckpoint);
  CHECK(person.sees("✗ Not quite."));
  CHECK(person.sees("You answered: -7"));
  CHECK(person.sees("mark/wrong/1"));
  person.look();
  person.choose("enter");
  REQUIRE(person.sees("checkpoint/submit"));
  person.click("checkpoint/back");
  CHECK(person.sees("You answered: -7"));
}

TEST_CASE("after a failed checkpoint the path's page and the home page lead to the same missed lesson") {
  Person person;
  const course::Chapter& path = *course::quick_path_of(person.app().catalog().shelf.chapters, {}).chapter;
  size_t option = 0;
  for (person.look(); !person.sees("checkpoint/retry"); person.look()) {
    const bool is_in_checkpoint = person.app().view().page == gui::Page::kCheckpoint;
    if (is_in_checkpoint && !person.sees("lesson/verdict")) {
      person.perform(cmd::AnswerCheckpoint{int64_t{-7}});
    } else if (!answer_anything(person, option)) {
      person.press("enter");
    }
  }
  person.perform(cmd::ShowPage{gui::Page::kHome});
  const std::string missed = person.app().models().get<gui::UpNext>().next.id;
  person.perform(cmd::ShowPage{gui::Page::kOverview, path.id});
  person.look();
  CHECK(person.app().models().get<gui::UpNext>().next.id == missed);
  CHECK(person.sees("path/next/" + missed));
  CHECK(person.sees("path/continue*Review lesson"));
  CHECK_FALSE(person.sees("path/done/"));
  CHECK_FALSE(person.sees("You have finished the path"));
}

TEST_CASE("a checkpoint that is failed before the path's end leads to the same lesson from every page") {
  Person person;
  const course::Chapter& path = *course::quick_path_of(person.app().catalog().shelf.chapters, {}).chapter;
  person.perform(cmd::OpenCheckpoint{path.id});
  while (!person.sees("checkpoint/retry")) {
    person.perform(cmd::AnswerCheckpoint{int64_t{-7}});
    person.look();
    person.choose("enter");
  }
  person.perform(cmd::ShowPage{gui::Page::kHome});
  const std::string missed = person.app().models().get<gui::UpNext>().next.id;
  person.perform(cmd::ShowPage{gui::Page::kOverview, path.id});
  CHECK(person.app().models().get<gui::UpNext>().next.id == missed);
  CHECK(person.sees("path/continue*Review lesson"));
}

TEST_CASE("a later chapter's introduction offers its first lesson") {
  Person person;
  person.perform(cmd::ShowPage{gui::Page::kOverview, "04-races"});
  person.look();
  person.click("chapter/start-here");
  CHECK(person.app().document().id() == "L09");
}

TEST_CASE("a chapter has its introduction, its lessons, its text and then its checkpoint") {
  Person person;
  const auto up_next = [&] { return person.app().models().get<gui::UpNext>(); };
  const course::Chapter& chapter = *course::find_chapter(person.app().catalog().shelf.chapters, "L01");
  person.perform(cmd::ShowPage{gui::Page::kChapter, chapter.id});
  person.look();
  CHECK(person.sees("Show the whole chapter"));
  const std::string first_section = course_texts::headings("01").at(1);
  CHECK_FALSE(person.sees(first_section));
  for (const std::string& lesson : chapter.lessons) {
    course::Progress news = course::make_current(person.app().learner().progress(), lesson);
    news.lessons[lesson].ended = {person.app().learner().today()};
    person.perform(cmd::ShowPage{gui::Page::kHome});
    person.perform(cmd::ImportProgress{news});
  }
  REQUIRE(up_next().chapter == &chapter);
  person.perform(cmd::Continue{});
  CHECK(person.sees(first_section));
  int pages = 0;
  for (person.look(); person.app().view().page == gui::Page::kChapter; ++pages) {
    REQUIRE(pages < 40);
    person.choose("enter");
  }
  CHECK(pages > 3);
  CHECK(person.app().view().page == gui::Page::kCheckpoint);
}

TEST_CASE("a client's name is told from the English article") {
  const auto marked = [](std::string text) {
    const std::vector<gui::ClientName> names = gui::client_names_in(text, {{"A", 0}, {"B", 1}, {"C", 2}});
    for (auto name = names.rbegin(); name != names.rend(); ++name) text.insert(name->at, "*");
    return text;
  };
  CHECK(marked("A GC pause hits A. A is waiting. A process stops, and A's write is late.") ==
        "A GC pause hits *A. *A is waiting. A process stops, and *A's write is late.");
  CHECK(marked("A paused client cannot tell. A still holds it, unlike B.") ==
        "A paused client cannot tell. *A still holds it, unlike *B.");
  CHECK(marked("Say: “A lock is not enough.”") == "Say: “A lock is not enough.”");
  CHECK(marked("A 持有锁，B 在等待。") == "*A 持有锁，*B 在等待。");
  CHECK(marked("The C client and C++ use ZAB, but C waits.") == "The C client and C++ use ZAB, but *C waits.");
}

}  // namespace
}  // namespace lockstep::asking_test
