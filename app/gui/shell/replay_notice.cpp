#include "gui/shell/replay_notice.h"

#include <utility>

#include "gui/model/commands/faults.h"
#include "gui/model/free_play.h"
#include "gui/sandbox/free_play/state.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

bool changes_run(const AnyCommand& command) {
  return is_any_of<cmd::InjectFault, cmd::Intervene, cmd::ClientAction, cmd::PauseBeforeWrite, cmd::LoseCreateReply,
                   cmd::ToggleFencing, cmd::AddClient, cmd::Undo, cmd::UndoAll, cmd::ReplayWith, cmd::ApplyValue,
                   cmd::DropValue>(command);
}

bool is_slow_to_change(const Document& document) {
  constexpr int64_t kLongRunEvents = 100'000;  // The browser needs about a second to judge them again.
  return document.world() == World::kSimulated && document.trace().size() >= kLongRunEvents;
}

}  // namespace

bool ReplayNotice::delays(const AnyCommand& command) {
  if (!is_waiting() && !(changes_run(command) && is_slow_to_change(*workspace_.document))) return false;
  delayed_.push_back(command);
  return true;
}

void ReplayNotice::before_draw() {
  is_drawn_ = is_waiting();
  if (is_drawn_) workspace_.notice(i18n::tr(workspace_.view.language, "gui.replaying"));
}

Commands ReplayNotice::take_due() { return std::exchange(is_drawn_, false) ? std::exchange(delayed_, {}) : Commands(); }

}  // namespace lockstep::gui
