#include "course/lecture/plan_notes.h"

namespace lockstep::lecture {

scenario::Result<std::vector<NoteLine>> notes_of_plan_file(const std::string& file, i18n::Language language,
                                                           const DrawSteps& draw_steps) {
  const auto plan = load_plan(file);
  if (!plan) return plan.problems();
  if (plan.value().assignment.empty()) return printed_notes(plan.value(), nullptr, language, draw_steps);
  const auto assignment = assessment::load_assignment(plan.value().assignment);
  if (!assignment) return assignment.problems();
  return printed_notes(plan.value(), &assignment.value(), language, draw_steps);
}

}  // namespace lockstep::lecture
