// The part of the top bar that shows how far the learner is in a lesson, a checkpoint or a review.
#pragma once

#include "gui/player/stop/content.h"

namespace lockstep::gui {

/// Draws in `room`, which the bar's buttons have left. If that is too narrow, a lesson gets a line along the lower edge
/// of `top_bar`, and a button that lists its visited steps.
void draw_progress_bar(const Frame& frame, const stop::Content& content, scene::Rect top_bar, scene::Rect room);

}  // namespace lockstep::gui
