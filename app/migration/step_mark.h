// Up to 0.5.0, a saved place named its step, but not the other steps of its run.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "migration/lesson_layout.h"

namespace lockstep::migration {

/// The script, or else the steps of the variant. A variant that the lesson does not have gives the script too.
const std::vector<std::string>& steps_of_run(const LessonLayout& lesson, bool in_script, const std::string& variant);

/// Adds `order` to a course::StepMark that has none, if the lesson has the marked step.
/// Throws nlohmann::json::exception if it is no mark.
void convert_step_mark(nlohmann::json& mark, const LessonLayout& lesson);

}  // namespace lockstep::migration
