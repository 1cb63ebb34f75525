// The parts of a lecture plan that ask a checkpoint's questions.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <vector>

#include "base/place.h"
#include "course/assessment/checkpoint.h"
#include "course/lecture/lecture.h"

namespace lockstep::lecture {

/// The paper that the entry `value` of a plan names with its "checkpoint", "edition" and "seed".
scenario::Result<course::Checkpoint> planned_paper(const nlohmann::json& value, const scenario::Place& place);

/// A part for each question that "steps" names, or else for all, with one vote each.
scenario::Result<std::vector<Part>> checkpoint_parts(const nlohmann::json& value, const scenario::Place& place,
                                                     Findings& findings);

}  // namespace lockstep::lecture
