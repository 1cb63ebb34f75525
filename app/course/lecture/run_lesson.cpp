#include "course/lecture/run_lesson.h"

#include <nlohmann/json.hpp>

#include "course/assessment/teaching_file.h"
#include "course/authoring/draft_parts.h"
#include "course/lecture/part_address.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::lecture {

scenario::Result<course::Lesson> run_lesson(const nlohmann::json& entry, const scenario::Place& place) {
  if (auto problems = scenario::check_against_schema(entry, "lecture.schema.json", place, "part"); !problems.empty())
    return problems;
  const auto played = scenario::scenario_from_json(entry.at("run"), place.file, place.at("run").pointer);
  if (!played) return played.problems();
  if (auto problems = course::check_pointers(played.value(), place.at("run")); !problems.empty()) return problems;
  course::Lesson lesson;
  lesson.file = run_address(place.file, entry);
  lesson.id = "run-" + lesson.file.substr(lesson.file.rfind('=') + 1);
  lesson.title =
      entry.contains("title") ? assessment::text_in_any_language(entry.at("title")) : i18n::both("lecture.sandbox_run");
  lesson.scenario = played.value();
  trace::Ending ending;
  const trace::Trace run = play::play_to_end(lesson.scenario, &ending);
  lesson.beats = course::steps_of_run(run, ending);
  return lesson;
}

}  // namespace lockstep::lecture
