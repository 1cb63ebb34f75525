// Attaches a plan's notes and votes to the steps of a lesson, which may have been edited since. See docs/presenting.md.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "base/place.h"
#include "course/lecture/lecture.h"

namespace lockstep::lecture {

/// The ids of the slides that present the lesson, in order: its script, and then its comparison.
std::vector<std::string> slide_ids(const course::Lesson& lesson);

/// One entry of "steps", which has passed the plan's schema, for this step. It does not read "play".
StepNote step_note_from_json(const nlohmann::json& value, size_t step, const scenario::Place& place,
                             Findings& findings);

/// The "steps" of a part that has its lesson and questions. The note on a step that is gone moves to the nearest step
/// that remains, and its vote to the nearest question that has none. Each move adds to `findings`.
std::vector<StepNote> step_notes_from_json(const nlohmann::json& list, const Part& part, const scenario::Place& place,
                                           Findings& findings);

}  // namespace lockstep::lecture
