// `check` and the storyboard have no window, so they take a picture's room from storyboard::screen_of().
#include "course/catalog/ids.h"
#include "course/lesson/reading.h"
#include "gui/player/turns/turn_state.h"
#include "gui/widgets/flow.h"
#include "headless.h"
#include "storyboard/board.h"
#include "storyboard/screen.h"

namespace lockstep::layout_test {

TEST_CASE("a stop has the same picture in the window as in check and the storyboard") {
  const auto lesson = std::make_shared<const course::Lesson>(course::load_lesson(course::built_in_file("L08")).value());
  const course::Script script = course::compile_script(lesson);
  const storyboard::Board board(*lesson, script, i18n::Language::kEn);
  for (const scene::Size size : {scene::Size{1280, 720}, scene::Size{1366, 768}, scene::Size{1920, 1080}}) {
    CAPTURE(size.w);
    Headless window(size, board.language());
    window.open(lesson->file);
    const turns::Display& display = window.app().models().get<turns::TurnState>().display;
    const views::Look& real = display.look();
    const views::Look look =
        stop_look(storyboard::screen_of({0, 0, size.w, size.h}, false), *real.measure, board.language());
    CHECK(look == real);
    CHECK(views::flatten(board.picture(0, look, true)) == views::flatten(display.still(real)));
  }
}

TEST_CASE("a line break in plain text begins a new line, which is measured") {
  Headless window({1366, 768}, i18n::Language::kEn);
  gui::Items items;
  const scene::Palette& palette = scene::palette_of(window.app().view().theme);
  const gui::Ui ui = {items, window.app().fonts(), palette, i18n::Language::kEn, 18};
  constexpr float kWidth = 1000;
  CHECK(gui::flow_height(ui, {{"Who holds it?\nThink of the timeout."}}, kWidth) == 2 * ui.line_height());
  CHECK(gui::wrap_lines(ui, "one\ntwo", {}, kWidth) == std::vector<std::string>{"one", "two"});
}

}  // namespace lockstep::layout_test
