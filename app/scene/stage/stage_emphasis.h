// Decides which messages belong to the subject of a lesson step.
#pragma once

#include "scene/stage/stage_model.h"

namespace lockstep::scene {

/// Sets the emphasis of the messages to, from and between servers. Does nothing without `input.focus`.
void emphasize_messages(const StageInput& input, StageModel& model);

}  // namespace lockstep::scene
