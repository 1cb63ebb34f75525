// The pictures that are on screen, for an exported image.
#pragma once

#include <vector>

#include "export/picture.h"
#include "gui/model/workspace.h"

namespace lockstep::gui {

/// One picture, the two of a comparison, or none for a code listing. They are valid until the next command runs.
std::vector<picture::Exhibit> shown_pictures(const Workspace& workspace);

}  // namespace lockstep::gui
