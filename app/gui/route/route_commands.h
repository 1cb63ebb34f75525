// Commands that move along a lesson's route.
#pragma once

#include <cstddef>

#include "gui/model/command.h"

namespace lockstep::gui::cmd {

/// Shows the open lesson where the learner left it.
struct ResumeLesson {};
/// Counts the steps of all segments from 0. The segment's questions are asked again.
struct ShowRouteStep {
  size_t number = 0;
};
/// Shows the comparison that ends the route, without playing to it.
struct ShowComparison {};
/// From the last step of a run: on to the next run, the comparison or whatever is up next.
struct AdvanceRoute {};
/// From the first step of a run: back to the previous one.
struct RewindRoute {};
struct CloseComparison {};
/// Goes back to the first question that the learner has never answered.
struct AnswerSkipped {};
/// Shows a step of the current run without playing to it, and waits for a live run to get there.
struct SkipToStep {
  size_t step = 0;
};
/// Shows the verdict on the question of this step, if it is a stop of its own between the current step and the next.
struct SkipToVerdict {
  size_t question = 0;
};

}  // namespace lockstep::gui::cmd
