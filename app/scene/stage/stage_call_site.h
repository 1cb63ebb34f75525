// Bugs in the code that calls a mutex, as a client's card shows them.
#pragma once

#include "scene/stage/stage_census.h"

namespace lockstep::scene {

/// Empty unless the client's call site has a bug.
std::string call_site_note(const StageInput& input, const Census& census, const Member& member);

}  // namespace lockstep::scene
