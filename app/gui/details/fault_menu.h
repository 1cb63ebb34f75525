// The menu that a right click opens on a thing in the picture of Details.
#pragma once

#include "gui/model/panel.h"

namespace lockstep::gui {

/// Draws View::menu, if it is open.
void draw_fault_menu(const Frame& frame);

}  // namespace lockstep::gui
