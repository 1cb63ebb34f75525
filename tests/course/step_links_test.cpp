// The fields of a browser link that name a step.
#include "course/lesson/step_links.h"

#include <fstream>
#include <map>
#include <string>

#include "course/catalog/ids.h"
#include "course/lesson/reading.h"
#include "course/open_step_link.h"
#include "course/tiny.h"
#include "scenario/reading.h"

namespace lockstep::course {

TEST_CASE("a link's numbers count the steps of the route, or of one run") {
  const Lesson lesson = lesson_of(tiny_with_segments());
  const auto opened = [&](const std::string& link) { return step_at(lesson, open_step_link(lesson, link).place).id; };
  CHECK(opened("route=4") == "again");
  CHECK(opened("step=4") == "end");
  CHECK(opened("variant=no-write&step=4") == "not-written");
  CHECK(opened("route=1&at=again") == "again");
  CHECK(open_step_link(lesson, "route=6").comparison);
  CHECK(open_step_link(lesson, "route=5&verdict=4").verdict == 0U);
}

TEST_CASE("a link to a step that is gone opens the nearest one") {
  const Lesson lesson = lesson_of(tiny_with_segments());
  CHECK(step_at(lesson, open_step_link(lesson, "route=2&at=removed").place).id == "waits");
  CHECK(open_step_link(lesson, "route=99").comparison);
  const LinkedStep last = open_step_link(lesson, "step=99");
  CHECK(step_at(lesson, last.place).id == "end");
  CHECK_FALSE(last.comparison);
  CHECK(open_step_link(lesson, "route=3&verdict=2").verdict == 0U);
}

TEST_CASE("a link that no release wrote is an error") {
  const Lesson lesson = lesson_of(tiny_with_segments());
  for (const char* link : {"route=0", "step=2x", "route=2&verdict=x", "variant=unknown", "at=unknown"}) {
    INFO(link);
    CHECK_FALSE(linked_step_of(lesson, fields_of_link(link), lesson.id, i18n::Language::kEn).ok());
  }
}

TEST_CASE("every recorded link to a step opens its lesson") {
  std::map<std::string, Lesson> lessons;
  for (const std::string release : {"aa98f138", "19706c9a", "cf05ed09"}) {
    std::ifstream links(scenario::data_folder() + "/tests/compat/saved-" + release + "/links.txt");
    size_t count = 0;
    for (std::string line; std::getline(links, line);) {
      const std::string link = line.substr(0, line.find(' '));
      // tests/compat opens the other links in a browser.
      if (!link.starts_with("lesson=L") && !link.starts_with("lesson=R")) continue;
      const std::string id = fields_of_link(link).at("lesson");
      if (!lessons.contains(id)) lessons.emplace(id, load_lesson(built_in_file(id)).value());
      open_step_link(lessons.at(id), link);
      ++count;
    }
    CHECK(count > 500);
  }
}

}  // namespace lockstep::course
