#include "gui/teaching/presenting/detour_keys.h"

#include <algorithm>

#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/free_play.h"
#include "gui/teaching/lecture/slide_position.h"

namespace lockstep::gui {
namespace {

/// Also after Esc has left presenter mode.
bool shows_lecture_lesson(const Workspace& workspace) {
  const std::vector<std::string>& files = workspace.models.get<PresentedFiles>().files;
  const Document& document = *workspace.document;
  return workspace.view.page == Page::kNone && document.has_steps() &&
         std::find(files.begin(), files.end(), document.file()) != files.end();
}

}  // namespace

AnyCommand with_detour_keys(const Workspace& workspace, const AnyCommand& command) {
  const View& view = workspace.view;
  if (command.is<cmd::OpenSandbox>() && shows_lecture_lesson(workspace)) return cmd::BeginDetour{};
  if (!view.presenter.on() || view.presenter.overview || view.help || view.taking) return command;
  if (command.is<cmd::Close>() && free_play::has_menu(workspace.models)) return cmd::OpenActions{};
  const bool returns = command.is<cmd::Close>() || command.is<cmd::TogglePresenter>() ||
                       command.is<cmd::PreviousStep>() || command.is<cmd::BeginDetour>();
  return returns && workspace.document->is_on_detour() ? cmd::EndDetour{} : command;
}

}  // namespace lockstep::gui
