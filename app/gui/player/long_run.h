// Simulates and judges the open run without blocking the window. A short run takes one call. A long one continues as a
// LongTask, which gives up if the user moves in the run.
#pragma once

#include <functional>

#include "gui/model/workspace.h"

namespace lockstep::gui {

void simulate_to_end(Workspace& workspace, std::function<void()> when_done);
void simulate_until(Workspace& workspace, TimeUs time_us, std::function<void()> when_done);
/// Whether ShownLog::read_all() is quick now. If not, a LongTask reads the log, so ask again in the next frame.
bool prepare_log(Workspace& workspace);

}  // namespace lockstep::gui
