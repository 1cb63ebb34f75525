// The question before a link shares a scenario's passwords.
#pragma once

#include "gui/model/workspace.h"
#include "scenario/scenario.h"

namespace lockstep::gui {

/// If the scenario has a password, asks the user and returns true. If they agree, cmd::CopyScenarioLink runs again,
/// with `is_confirmed` set.
bool ask_before_sharing(Workspace& workspace, const scenario::Scenario& shared, i18n::Language language);

}  // namespace lockstep::gui
