// The background of a panel.
#pragma once

#include <imgui.h>

namespace lockstep::gui {

/// Fills the rectangle with an opaque colour, whatever the list's clip rectangle is.
void fill_pane(ImDrawList& list, ImVec2 from, ImVec2 to, ImU32 color);

}  // namespace lockstep::gui
