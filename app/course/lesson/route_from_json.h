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

/// One side of the comparison, in either format. It shows `route.segments[segment]`.
ComparedRun compared_run_from_json(const nlohmann::json& value, const scenario::Place& place, const Lesson& lesson,
                                   const Route& route, size_t segment, const StepReader& read_step,
                                   std::vector<scenario::Problem>& problems);

}  // namespace lockstep::course
