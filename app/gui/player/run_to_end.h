// Simulates the open run to its end without blocking the window.
#pragma once

#include <functional>

#include "gui/model/workspace.h"

namespace lockstep::gui {

/// Calls `at_end` at once for a short run. A long one continues as a LongTask, which gives up if the user moves in the run.
void simulate_to_end(Workspace& workspace, std::function<void()> at_end);

}  // namespace lockstep::gui
