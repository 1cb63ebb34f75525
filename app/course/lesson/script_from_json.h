// Reads the "steps", "segments" and "compare" of a lesson in format 2.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <vector>

#include "base/problem.h"
#include "course/lesson/route_from_json.h"

namespace lockstep::course {

inline constexpr const char* kLessonFormatKey = "lockstep_lesson";
inline constexpr int32_t kLessonFormat = 2;

/// Fills `lesson.beats` and `lesson.route`. `root` has passed the schema, and `lesson` has its scenario and variants.
std::vector<scenario::Problem> script_from_json(const nlohmann::json& root, Lesson& lesson,
                                                const StepReader& read_step);

}  // namespace lockstep::course
