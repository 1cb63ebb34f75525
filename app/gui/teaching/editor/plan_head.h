// The top of the editor.
#pragma once

#include "gui/teaching/editor/editing.h"

namespace lockstep::editor {

/// At the cursor: the plan's title and length, whether it is saved, undo, and the buttons that print and present it.
void draw_plan_head(const Editing& editing);

}  // namespace lockstep::editor
