// Reads the "steps", "segments" and "compare" of a lesson.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <vector>

#include "base/place.h"
#include "base/problem.h"
#include "course/lesson/lesson.h"

namespace lockstep::course {

/// Reads an object with the members of a lesson step, for a run of the given scenario, and reports its own problems.
using StepReader = std::function<Beat(const nlohmann::json&, const scenario::Place&, const scenario::Scenario&)>;

/// Fills `lesson.beats` and `lesson.route`. `root` has passed the schema, and `lesson` has its scenario and variants.
std::vector<scenario::Problem> script_from_json(const nlohmann::json& root, Lesson& lesson,
                                                const StepReader& read_step);

}  // namespace lockstep::course
