// The Teach page's buttons for the teacher's own plans.
#pragma once

#include <string>

#include "course/lecture/lecture.h"
#include "gui/model/panel.h"
#include "gui/widgets/walk.h"

namespace lockstep::editor {

/// At the cursor: a heading, and the buttons that make a plan and open one.
void draw_own_plans_head(const gui::Frame& frame, gui::Walk& walk);

/// Edit, Copy, Save as a file and Delete, for one of the teacher's plans. `id` begins their item ids.
void draw_own_plan_buttons(const gui::Frame& frame, gui::Walk& walk, const std::string& id, const lecture::Plan& plan);

}  // namespace lockstep::editor
