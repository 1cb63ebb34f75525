#include "migration/step_mark.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace lockstep::migration {

const std::vector<std::string>& steps_of_run(const LessonLayout& lesson, bool in_script, const std::string& variant) {
  const auto run = lesson.runs.find(variant);
  return in_script || run == lesson.runs.end() ? lesson.script : run->second;
}

void convert_step_mark(nlohmann::json& mark, const LessonLayout& lesson) {
  if (mark.contains("order")) return;
  const std::vector<std::string>& order = steps_of_run(lesson, mark.at("in_script"), mark.at("variant"));
  const auto found = std::find(order.begin(), order.end(), mark.at("id").get<std::string>());
  if (found == order.end()) return;
  mark["number"] = found - order.begin();
  mark["order"] = order;
}

}  // namespace lockstep::migration
