#include "course/lecture/plan_conversion.h"

#include <nlohmann/json.hpp>

#include "course/lecture/checkpoint_parts.h"
#include "course/lecture/plan_reader.h"
#include "course/lesson/lesson_layout.h"
#include "course/lesson/reading.h"
#include "migration/lecture_plan.h"

namespace lockstep::lecture {
namespace {

scenario::Result<migration::PlanLesson> old_plan_lesson(const nlohmann::json& entry, const scenario::Place& place) {
  const auto read = planned_lesson(entry, place);
  if (!read) return read.problems();
  const bool is_installed = course::is_installed_lesson(read.value());
  return migration::PlanLesson{is_installed ? read.value().id : "", course::layout_for_old_files(read.value())};
}

scenario::Result<std::vector<std::string>> old_plan_questions(const nlohmann::json& entry,
                                                              const scenario::Place& place) {
  const auto paper = planned_paper(entry, place);
  if (!paper) return paper.problems();
  return scenario::ids_of(paper.value().questions);
}

}  // namespace

std::vector<scenario::Problem> convert_old_plan(nlohmann::json& root, const std::string& path) {
  return migration::convert_lecture_plan(root, path, {old_plan_lesson, old_plan_questions});
}

std::vector<scenario::Problem> old_entry_problems(const nlohmann::json& entry, const scenario::Place& place) {
  const auto converted = migration::converted_plan_part(entry, {old_plan_lesson, old_plan_questions}, place);
  return converted ? std::vector<scenario::Problem>() : converted.problems();
}

}  // namespace lockstep::lecture
