// Reads the "route" member of a lesson file.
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

/// `root` is the whole file, which has passed its schema. `lesson` holds its steps and variants.
scenario::Result<Route> route_from_json(const nlohmann::json& root, const Lesson& lesson, const StepReader& read_step);

}  // namespace lockstep::course
