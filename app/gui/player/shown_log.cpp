#include "gui/player/shown_log.h"

#include <utility>

#include "trace/damage.h"

namespace lockstep::gui {

void ShownLog::follow(Document& document) {
  document.refresh();
  const bool has_same_past = std::exchange(past_, document.past()) == document.past();
  if (has_same_past && log_ != nullptr && &log_->run() == &document.trace()) return;
  log_ = std::make_shared<storyboard::RunLog>(storyboard::RunLog::unread(document.trace()));
  is_behind_ = document.trace().size() > kLongRunEvents;
}

bool ShownLog::read_part(Document& document) {
  constexpr int64_t kEventsPerPart = 200;
  follow(document);
  if (log_->events() == document.trace().size()) {
    is_behind_ = false;
    return false;
  }
  log_->read_until(log_->events() + kEventsPerPart);
  // Pictures ask the trace's own judge, which would otherwise read all these events in one frame.
  trace::is_damaged(document.trace(), log_->events() - 1);
  return true;
}

const std::shared_ptr<storyboard::RunLog>& ShownLog::read_all(Document& document) {
  follow(document);
  log_->extend(document.tape().ended());
  is_behind_ = false;
  return log_;
}

}  // namespace lockstep::gui
