// Which clients the last release woke, and how many watch notifications the run has cost.
#pragma once

#include "scene/stage/stage_bands.h"
#include "scene/stage/stage_census.h"

namespace lockstep::scene {

/// Sets ClientView::wake for the waiters that the last release notified.
void mark_woken_clients(const StageInput& input, const Census& census, StageModel& model);

/// Draws the number of notifications in the layout's detail strip, with one tally mark for each.
void draw_notification_tally(Canvas& canvas, const Band& band);

}  // namespace lockstep::scene
