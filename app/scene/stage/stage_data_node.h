// The znode whose data clients follow: its value and version, and the value that each client uses.
#pragma once

#include "scene/stage/stage_bands.h"
#include "scene/stage/stage_census.h"

namespace lockstep::scene {

/// Does nothing unless a client follows the znode at the lock's path. Requires the model's columns and watches.
void add_data_node(const StageInput& input, const Census& census, StageModel& model);

/// Draws the znode at the left of `room`. False if there is none, or it does not fit.
bool draw_data_node(Canvas& canvas, const Band& band, Rect room);

}  // namespace lockstep::scene
