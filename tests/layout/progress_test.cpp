// A step's headline, and the segments of the progress bar.
#include <algorithm>
#include <string>

#include "course/catalog/ids.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/lesson_position.h"
#include "headless.h"
#include "inspection.h"
#include "support/course_texts.h"

namespace lockstep::layout_test {
namespace {

/// Empty if the bar does not name it. Segments count from 1.
std::string segment_name(Headless& window, size_t number) {
  const gui::Item* item = window.items().find("lesson/segment/" + std::to_string(number));
  return item == nullptr ? "" : item->text;
}

void go_to_segment(Headless& window, size_t segment) {
  window.perform(gui::go_to(*window.app().document().lesson(), {.segment = segment}));
}

TEST_CASE("a step's panel starts with its headline, which is larger than its text") {
  for (const Sizes& sizes : {kPhone, kLaptop, kFullHd}) {
    Headless window(sizes.window, i18n::Language::kEn);
    window.open(course::built_in_file("L18"));
    const gui::Item* headline = window.items().find("lesson/headline");
    REQUIRE(headline != nullptr);
    CHECK(headline->text == course_texts::text_at("L18/steps/start/headline"));
    const auto& lines = window.items().lines();
    const auto first = std::find_if(lines.begin(), lines.end(),
                                    [&](const gui::Line& line) { return headline->rect.contains(line.rect.center()); });
    REQUIRE(first != lines.end());
    CHECK(std::prev(first)->layer != first->layer);
    const auto text = std::find_if(first, lines.end(),
                                   [&](const gui::Line& line) { return !headline->rect.contains(line.rect.center()); });
    REQUIRE(text != lines.end());
    CHECK(first->px > text->px);
  }
}

TEST_CASE("the progress bar names every segment, and no name moves") {
  Headless window(kLaptop.window, i18n::Language::kEn);
  window.open(course::built_in_file("L18"));
  const scene::Rect last = window.items().find("lesson/segment/3")->rect;
  go_to_segment(window, 2);
  for (size_t index = 0; index < 3; ++index)
    CHECK(segment_name(window, index + 1) == course_texts::text_at("L18/segments/" + std::to_string(index) + "/title"));
  CHECK(segment_name(window, 4) == "Comparison");
  CHECK(window.items().find("lesson/segment/3")->rect == last);
}

TEST_CASE("the progress bar does not name a run that would give a choice away") {
  Headless window(kLaptop.window, i18n::Language::kEn);
  window.open(course::built_in_file("L08"));
  CHECK(segment_name(window, 2) == "Run 2");
  go_to_segment(window, 1);
  CHECK(segment_name(window, 2) == course_texts::text_at("L08/segments/1/title"));
}

TEST_CASE("a progress bar without room for every name has the current one, or none on a phone") {
  Headless window(kSmallLaptop.window, i18n::Language::kEn);
  window.open(course::built_in_file("L37"));
  go_to_segment(window, 2);
  CHECK(segment_name(window, 1).empty());
  CHECK(segment_name(window, 3) == course_texts::text_at("L37/segments/2/title"));
  window.size = kPhone.window;
  window.settle();
  CHECK(segment_name(window, 3).empty());
  CHECK(window.items().find("lesson/progress")->rect.w == kPhone.window.w);
}

}  // namespace
}  // namespace lockstep::layout_test
