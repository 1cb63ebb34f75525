#include "gui/shell/screen_keys.h"

#include <algorithm>

#include "gui/model/commands/display.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/commands/study.h"
#include "gui/model/commands/turn_commands.h"

namespace lockstep::gui {
namespace {

/// The keys that pages read themselves, and Enter, which is the second key of Next.
std::vector<ScreenKey> own_keys(const View& view) {
  if (view.presenter.on()) return {{"→", "gui.next"}, {"←", "gui.previous"}, {"1 … 5", "gui.answer_key"}};
  if (view.screen.is_free() && view.page == Page::kNone) return {};
  if (view.screen.shows_stop()) return {{"Enter", "keys.main_action"}, {"1 … 5", "gui.answer_key"}};
  if (view.page == Page::kNone) return {};
  if (view.page == Page::kLecture) {
    return {{"F5", "editor.present"},    {"Alt+↑", "editor.move_up"}, {"Alt+↓", "editor.move_down"},
            {"Delete", "editor.remove"}, {"Ctrl+Z", "gui.undo"},      {"Ctrl+Y", "editor.redo"}};
  }
  std::vector<ScreenKey> keys;
  if (view.page == Page::kHome || view.page == Page::kOverview)
    keys = {{"Enter", "keys.main_action"}, {"↑ ↓", "keys.select"}};
  keys.push_back({"PgUp PgDn", "keys.scroll"});
  if (view.shows_chapter()) keys.push_back({"← →", "keys.chapters"});
  return keys;
}

Commands main_commands(const View& view) {
  if (view.presenter.on())
    return {cmd::ToggleOverview{}, cmd::ToggleBlank{}, cmd::ToggleSpeakerNotes{}, cmd::TogglePresenter{}};
  if (view.page == Page::kHome) return {cmd::ToggleSearch{}, cmd::ToggleLanguage{}};
  if (view.page != Page::kNone) return {cmd::Continue{}, cmd::ToggleSearch{}, cmd::ShowPage{Page::kHome}, cmd::Close{}};
  if (view.screen.shows_stop() && !view.screen.is_free()) {
    return {cmd::PreviousStep{},         cmd::ReplayMotion{}, cmd::SkipQuestion{},
            cmd::ToggleShowEverything{}, cmd::ToggleSearch{}, cmd::ShowPage{Page::kHome}};
  }
  return {cmd::PlayPause{}, cmd::StepForward{},   cmd::StepBack{},          cmd::NextClient{},
          cmd::Undo{},      cmd::UndoInSandbox{}, cmd::ToggleExportPanel{}, cmd::ToggleShowEverything{}};
}

}  // namespace

std::vector<ScreenKey> screen_keys(const Frame& frame) {
  std::vector<ScreenKey> keys = own_keys(frame.view);
  for (const AnyCommand& command : main_commands(frame.view)) {
    for (const BindingGroup& group : frame.keys) {
      const auto bound = std::find_if(group.bindings.begin(), group.bindings.end(),
                                      [&](const Binding& binding) { return binding.command == command; });
      if (bound != group.bindings.end()) keys.push_back({shown_name(bound->press), bound->what});
    }
  }
  return keys;
}

}  // namespace lockstep::gui
