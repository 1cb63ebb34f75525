// The rules of "Choices" in docs/directing-lessons.md that need no picture.
#pragma once

#include "storyboard/board.h"

namespace lockstep::storyboard {

/// Where an option of the step's turn is in the lesson's file.
scenario::Place option_in_file(const AtStep& place, size_t option);

/// Plays every option of this stop's turn. Requires an act or a pick there.
std::vector<scenario::Problem> check_choices(const Board& board, size_t stop);
/// Finds the outcomes of this stop's options or sliders that are called safe although their runs do harm.
/// Requires a turn there.
std::vector<scenario::Problem> check_safe_outcomes(const Board& board, size_t stop);

}  // namespace lockstep::storyboard
