// The common clock of two runs: its buttons and its track.
#pragma once

#include "gui/model/panel.h"
#include "gui/player/side_by_side/run_pair.h"

namespace lockstep::gui {

/// On a phone, the track has a row of its own.
float pair_transport_height(const Frame& frame);
void draw_pair_transport(const Frame& frame, const RunPair& pair, scene::Rect rect);

}  // namespace lockstep::gui
