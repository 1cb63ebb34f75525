// The place in the open lesson or challenge, with the answers and moves that led there.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "gui/controllers/workspace.h"

namespace lockstep::gui::resume {

nlohmann::json save_run_place(const Workspace& workspace);
/// The lesson may have been edited since. Then this goes as far as it still fits.
void restore_run_place(Workspace& workspace, const nlohmann::json& place);

}  // namespace lockstep::gui::resume
