#include "course/lesson/showing.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "course/lesson/prose.h"
#include "scenario/reading.h"
#include "trace/conditions.h"

namespace lockstep::course {

scenario::Result<Showing> showing_from_json(const nlohmann::json& json, const scenario::Place& place) {
  Showing showing;
  showing.lesson = json.at("lesson").get<std::string>();
  showing.variant = json.value("variant", "");
  showing.focus = json.value("focus", "");
  showing.text = scenario::text_from_json(json.at("text"));
  std::vector<scenario::Problem> problems = markup_problems(showing.text, place.at("text"));
  const nlohmann::json& until = json.at("until");
  for (size_t i = 0; i < until.size(); ++i) {
    const auto condition = scenario::condition_from_json(until.at(i), place.file, place.at("until").at(i).pointer);
    if (condition)
      showing.until.push_back(condition.value());
    else
      append_problems(problems, condition.problems());
  }
  if (!problems.empty()) return problems;
  return showing;
}

const scenario::Scenario* scenario_of(const Showing& showing, const Lesson& lesson) {
  if (showing.variant.empty()) return &lesson.scenario;
  const size_t index = index_of(lesson.variants, showing.variant);
  return index < lesson.variants.size() ? &lesson.variants[index].scenario : nullptr;
}

std::optional<int64_t> find(const Showing& showing, const trace::Trace& trace) {
  trace::Cursor cursor(trace);
  const auto holds = [&](const scenario::Condition& condition) {
    return trace::holds(condition, cursor.snapshot(), trace.lock_path());
  };
  for (int64_t index = 0; index < trace.size(); ++index) {
    cursor.seek(index);
    if (std::all_of(showing.until.begin(), showing.until.end(), holds)) return index;
  }
  return {};
}

}  // namespace lockstep::course
