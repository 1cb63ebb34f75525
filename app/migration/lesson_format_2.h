// Lessons and code reviews in format 2, which left to inference what format 3 states:
//
// - The pictures of a segment had czxids if the English text of one of its steps said "czxid". They now list "/czxids".
// - An act asked for a fix if its own option was one or, without an own option, if any was. It now has "seeks_fix".
//
// Its "stage_hide" also accepted three values that had no effect.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace lockstep::migration {

/// Converts a lesson that is valid in format 2 to format 3. No step or option moves.
void convert_lesson_format_2(nlohmann::json& lesson);

}  // namespace lockstep::migration
