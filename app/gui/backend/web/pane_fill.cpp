#include "gui/backend/pane_fill.h"

namespace lockstep::gui {

void fill_pane(ImDrawList& list, ImVec2 from, ImVec2 to, ImU32 color) {
  list.PushClipRect(from, to);
  list.AddRectFilled(from, to, color);
  list.PopClipRect();
}

}  // namespace lockstep::gui
