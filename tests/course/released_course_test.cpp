// What version 0.2.0 saved by position still names the same moments.
#include "course/lesson/released_course.h"

#include <fstream>
#include <sstream>
#include <string>

#include "course/catalog/ids.h"
#include "course/lecture/saved_slide.h"
#include "course/lesson/reading.h"
#include "course/saved_links.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

std::vector<Lesson> converted_lessons() {
  std::vector<Lesson> lessons;
  for (const char* folder : {"/lessons", "/lessons/reviews"}) {
    const auto files = lesson_files(scenario::data_folder() + folder);
    for (const std::string& file : files.value()) {
      const std::string frozen = released_file(file);
      if (!frozen.empty() && scenario::read_file(frozen).value() != scenario::read_file(file).value())
        lessons.push_back(load_lesson(file).value());
    }
  }
  return lessons;
}

/// "L08//313" without its event, for each moment.
std::string runs_in(const std::string& moments) {
  std::string runs;
  std::istringstream words(moments);
  for (std::string moment; words >> moment;) runs += moment.substr(0, moment.rfind('/')) + " ";
  return runs;
}

}  // namespace

TEST_CASE("the frozen course is that of aa98f138") {
  std::string all;
  for (const char* folder : {"", "/checkpoints", "/reviews"}) {
    const auto files = lesson_files(scenario::data_folder() + "/assets/migration/course-0.2.0" + folder);
    for (const std::string& file : files.value())
      all += file.ends_with("/positions.json") ? "" : scenario::read_file(file).value();
  }
  CHECK(lecture::digest_of(all) ==
        "b8d81fdb834a");  // the start of `sha1sum` over those files of aa98f138, in this order
}

TEST_CASE("the frozen cards and drills are those of aa98f138") {
  std::string all;
  const ReleasedCourse released;
  for (const char* folder : {"/lessons/interview", "/lessons/drills"}) {
    const auto files = lesson_files(scenario::data_folder() + folder);
    for (const std::string& file : files.value()) all += scenario::read_file(file_in_use(file)).value();
  }
  CHECK(lecture::digest_of(all) == "24147c88064e");
}

TEST_CASE("a lesson that differs from its frozen copy has an id for each released position") {
  for (const Lesson& lesson : converted_lessons()) {
    INFO(lesson.id);
    const Positions* table = released_positions(lesson);
    REQUIRE(table != nullptr);
    const Positions frozen = positions_of(released_lesson(lesson));
    for (const auto list : {&Positions::beats, &Positions::route}) {
      REQUIRE((table->*list).size() == (frozen.*list).size());
      for (size_t i = 0; i < (frozen.*list).size(); ++i) {
        CHECK((table->*list)[i].question.empty() == (frozen.*list)[i].question.empty());
        CHECK((table->*list)[i].in_base_run == (frozen.*list)[i].in_base_run);
      }
    }
  }
}

TEST_CASE("every recorded lesson link of aa98f138 opens its moment") {
  std::ifstream links(scenario::data_folder() + "/tests/compat/saved-aa98f138/links.txt");
  auto lesson = std::make_shared<const Lesson>();
  Script script;
  size_t count = 0;
  for (std::string link, moments; links >> link && std::getline(links >> std::ws, moments);) {
    if (!link.starts_with("lesson=")) continue;  // tests/compat opens the other links in a browser.
    ++count;
    if (const std::string id = link.substr(link.find('=') + 1, 3); id != lesson->id) {
      lesson = std::make_shared<const Lesson>(load_lesson(built_in_file(id)).value());
      script = compile_script(lesson);
    }
    INFO(link);
    const LinkedStep opened = open_step_link(*lesson, link);
    // A comparison may show other moments of the same runs. The runs of R03 and R11 no longer renew their lock.
    const bool may_move = opened.comparison || lesson->id == "R03" || lesson->id == "R11";
    const std::string now = moments_at(*lesson, script, opened);
    CHECK((may_move ? runs_in(now) : now) == (may_move ? runs_in(moments) : moments));
    if (link.ends_with("&route=1") && lesson->id == "L18") CHECK(opened.moment.place.segment == 0U);
  }
  CHECK(count == 719);
}

TEST_CASE("every step link of aa98f138 opens its event in a converted lesson") {
  for (const Lesson& lesson : converted_lessons()) {
    const auto frozen = std::make_shared<const Lesson>(released_lesson(lesson));
    for (size_t run = 0; run <= frozen->variants.size(); ++run) {
      const std::optional<size_t> variant = run == 0 ? std::nullopt : std::optional(run - 1);
      const trace::Trace trace = play::play_to_end(scenario_of(lesson, variant));
      Evidence before(frozen, variant);
      Evidence now(std::make_shared<const Lesson>(lesson), variant);
      before.read(trace, true);
      now.read(trace, true);
      for (const StepPlace& place : run_steps(*frozen, variant)) {
        if (!before.beat_at(place.step)) continue;
        const std::string link = step_link_fields(*frozen, {{place}});
        const StepMoment opened = open_step_link(lesson, link).moment;
        INFO(lesson.id << " " << link);
        CHECK(opened.place.variant == variant);
        CHECK((opened.event ? opened.event : now.beat_at(opened.place.step)) == before.beat_at(place.step));
      }
    }
  }
}

TEST_CASE("the frozen course is read under the usual names, and only on request") {
  const std::string file = built_in_file("L40");
  {
    const ReleasedCourse released;
    const Lesson lesson = load_lesson(file).value();
    CHECK(lesson.format == 1);
    CHECK(lesson.file == file);
    CHECK(beat_named(lesson, "one-rebuild") == 4);
  }
  CHECK(load_lesson(file).value().format == 2);
}

}  // namespace lockstep::course
