#include "gui/sandbox/link_question.h"

#include "gui/sandbox/file_dialog.h"
#include "gui/sandbox/sandbox.h"
#include "i18n/messages.h"
#include "scenario/passwords.h"

namespace lockstep::gui {

bool ask_before_sharing(Workspace& workspace, const scenario::Scenario& shared, i18n::Language language) {
  if (!scenario::has_passwords(shared)) return false;
  workspace.run(cmd::Confirm{i18n::tr(language, "sandbox.ask_share_password"), "sandbox.copy_link",
                             cmd::CopyScenarioLink{.is_confirmed = true}});
  return true;
}

}  // namespace lockstep::gui
