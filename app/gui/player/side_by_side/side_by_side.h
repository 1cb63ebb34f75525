// The player of two runs as the rest of the window sees it. While open, it replaces the other panels and their keys.
#pragma once

#include <memory>
#include <vector>

#include "gui/model/panel.h"

namespace lockstep::gui {

bool pair_is_open(const Models& models);
const std::vector<BindingGroup>& pair_keys(bool presenting);
std::unique_ptr<Panel> pair_panel();

}  // namespace lockstep::gui
