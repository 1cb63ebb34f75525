// The grid of several locks in the whole stage, in place of its one queue.
#pragma once

#include "scene/stage/stage_bands.h"

namespace lockstep::locks {

void draw_stage_grid(scene::Canvas& canvas, const scene::StageInput& input, const scene::Band& band);

}  // namespace lockstep::locks
