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

/// One copy of `part` for each question that "steps" names, or else for all, with one vote each. Only the first keeps
/// the part's notes.
scenario::Result<std::vector<Part>> checkpoint_parts(Part part, const nlohmann::json& value,
                                                     const scenario::Place& place, Findings& findings);

}  // namespace lockstep::lecture
