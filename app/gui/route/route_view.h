// What the lesson tab and the comparison show about a route.
#pragma once

#include "gui/panels/panel.h"
#include "gui/widgets/button_row.h"

namespace lockstep::gui {

/// The step counter, and the name of the run. Off the route, a way back to it.
void draw_step_heading(const Frame& frame);
/// The text of the button that leads on from the step that is shown.
std::string continue_text(const Frame& frame);
/// Adds nothing unless unanswered questions keep the lesson from being finished.
void add_skipped_button(const Frame& frame, ButtonRow& buttons);

}  // namespace lockstep::gui
