// Reads the presentation's position in the open document, and returns to it.
#pragma once

#include <string>
#include <vector>

#include "course/lecture/saved_slide.h"
#include "gui/model/workspace.h"

namespace lockstep::gui {

/// Published by the presenter controller. Empty if only the open document is presented.
struct PresentedFiles {
  std::vector<std::string> files;
};

/// `file`: the open document's, as lecture::stable_file_name().
lecture::SavedSlide current_slide(const Workspace& workspace, const std::string& file);
/// Shows the slide, or the nearest that the open document still has.
void show_slide(Workspace& workspace, const lecture::SavedSlide& slide);
/// True on a lesson's last slide, and at the end of a scenario or trace, unless the lecture plan goes on.
bool is_on_last_slide(const Workspace& workspace);

}  // namespace lockstep::gui
