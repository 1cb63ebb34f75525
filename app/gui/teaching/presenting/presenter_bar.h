// The line at the bottom of a presentation: step count, clock, selected client, fencing and timeline.
#pragma once

#include <string>

#include "gui/model/panel.h"

namespace lockstep::gui {

/// "Lesson step 3 of 12", or the event number if no lesson is open.
std::string presented_step(const Frame& frame);
/// The text at the left of the bar: the step and the clock.
std::string presenter_status(const Frame& frame);

void draw_presenter_bar(const Frame& frame, scene::Rect rect);
/// The same in a pane of its own, along the bottom of the window.
void draw_presenter_strip(const Frame& frame, float width);

}  // namespace lockstep::gui
