// Core and optional lessons, lesson numbers, and the 30-minute path.
#include <string>
#include <vector>

#include "course/catalog/lesson_numbers.h"
#include "course/catalog/search_index.h"
#include "course/study/path.h"
#include "course/study/quick_path.h"
#include "support/catch.h"

namespace lockstep::course {
namespace {

std::vector<Chapter> ordered_chapters() {
  const auto parse = [](const std::string& id, const std::string& en, const std::string& zh) {
    const auto chapter = parse_chapter("chapters", id, {zh, en});
    REQUIRE(chapter.ok());
    return chapter.value();
  };
  const std::string first =
      "# T\n## Practice\n### Core\n- [a](../L03-a.json)\n- [a](../L01-a.json)\n### Optional\n- [a](../L02-a.json)\n"
      "### Challenges\n- [a](../challenges/C01-a.json)";
  const std::string second = "# T\n[a](../L01-a.json)\n## Practice\n- [a](../L04-a.json)";
  return {parse("00-path", "# T\n## S\n1. [a](../L04-a.json): Use `x`.\n2. [a](../L01-a.json)",
                "# T\n## S\n1. [a](../L04-a.json)：要点。\n2. [a](../L01-a.json)"),
          parse("01-a", first, first), parse("10-b", second, second)};
}

Course ordered_course() {
  const Course course = {{{"L01", {}}, {"L02", {}}, {"L03", {}}, {"L04", {}}}, {}};
  return with_optional_lessons(in_chapter_order(course, ordered_chapters()), ordered_chapters());
}

}  // namespace

TEST_CASE("lessons are numbered by chapter and position") {
  const LessonNumbers numbers(ordered_chapters());
  CHECK(numbers.of("L03") == "1.1");
  CHECK(numbers.of("L02") == "1.3");
  CHECK(numbers.of("L04") == "10.1");
  CHECK(numbers.of("C01").empty());
  CHECK(numbers.replace_ids("L04, L01 (see L03). 见L02。See L04.") == "10.1, 1.2 (see 1.1). 见1.3。See 10.1.");
  const std::string kept = "L01-a.json lockstep-L01 L01.mmd lesson=L01 \"L01\" XL01 L011 L99";
  CHECK(numbers.replace_ids(kept) == kept);
  CHECK(numbers.replace_ids("1.1 (L03), but 1.1 (L01)") == "1.1 (L03), but 1.1 (1.2)");
}

TEST_CASE("search finds a lesson by its number and by its id") {
  SearchIndex index;
  for (const std::string id : {"L01", "L02"}) {
    Lesson lesson;
    lesson.id = id;
    lesson.summary = {"6.1 s", "6.1 s"};
    index.add(lesson);
  }
  index.set_number("L02", "6.1");
  CHECK(index.find("6.1", false).at(0).id == "L02");
  CHECK(index.find("l02", true).at(0).id == "L02");
}

TEST_CASE("both languages must agree on which lessons are optional") {
  CHECK_FALSE(parse_chapter("chapters", "01-a",
                            {"# T\n## P\n[a](../L01-a.json)\n### O\n[a](../L02-a.json)",
                             "# T\n## P\n[a](../L01-a.json)\n[a](../L02-a.json)"})
                  .ok());
}

TEST_CASE("core lessons come before optional ones, and a skipped lesson does not hold the learner back") {
  const Course course = ordered_course();
  CHECK(lessons_ahead(0, course, {}, {}) == std::vector<std::string>{"L03", "L01", "L04", "L02"});
  Progress progress;
  progress.lessons["L01"] = {.turn = 1, .place = {.version = 1, .step = {.id = "fifth", .number = 4}}};
  CHECK(is_started(progress, "L01"));
  CHECK(next_for(0, course, progress, {}).id == "L01");
  CHECK(next_after("L01", 0, course, progress, {}).id == "L04");
  progress = merged(progress, make_current(progress, "L04"));
  CHECK(next_for(0, course, progress, {}).id == "L04");
  CHECK_FALSE(is_started(progress, "L04"));
  CHECK_FALSE(is_finished(progress, "L01"));
}

TEST_CASE("the 30-minute path moves past finished and skipped lessons") {
  using State = PathLesson::State;
  const std::vector<Chapter> chapters = ordered_chapters();
  Progress progress;
  const auto path = [&] { return quick_path_of(chapters, progress); };
  CHECK(path().suggested);
  CHECK_FALSE(path().following);
  CHECK(path().next()->id == "L04");
  progress = merged(progress, set_following_path(progress, true));
  progress = merged(progress, pass_path_lesson("L04"));
  CHECK(path().following);
  CHECK(path().count(State::kSkipped) == 1);
  CHECK(path().next()->id == "L01");
  progress.lessons["L01"].finished = 1;
  CHECK(path().next() == nullptr);
  progress.lessons["L04"].finished = 1;
  CHECK(path().count(State::kFinished) == 2);
  progress = merged(set_following_path(progress, false), progress);
  CHECK_FALSE(path().following);
  CHECK_FALSE(path().suggested);
  CHECK(path_takeaway(chapters.front(), "L04", false) == "Use x.");
  CHECK(path_takeaway(chapters.front(), "L04", true) == "要点。");
  CHECK(path_takeaway(chapters.front(), "L01", false).empty());
}

}  // namespace lockstep::course
