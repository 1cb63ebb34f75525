#include "course/lesson/showing.h"

#include <nlohmann/json.hpp>

#include "course/lesson/prose.h"
#include "course/script/branch.h"
#include "scenario/reading.h"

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
  return script::first_moment(trace, showing.until);
}

}  // namespace lockstep::course
