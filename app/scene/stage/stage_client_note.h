// The note on a client's card that says what sets its behavior apart: an option of its recipe, or its job.
#pragma once

#include <string>
#include <vector>

#include "scene/stage/stage_census.h"

namespace lockstep::scene {

/// The note's forms, from the longest to the shortest. Empty if there is nothing to say, and above 12 clients.
/// A note describes the client's program, and never what will come of it.
std::vector<std::string> client_note(const StageInput& input, const Census& census, const Member& member);

}  // namespace lockstep::scene
