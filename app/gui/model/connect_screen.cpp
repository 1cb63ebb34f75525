#include "gui/model/connect_screen.h"

#include "gui/model/document.h"
#include "live/run/missing_tools.h"

namespace lockstep::gui {

void ConnectScreen::start(Document& document, bool interactive) {
  *this = {.open = true, .target = target};
  const course::Lesson* lesson = document.lesson();
  if (interactive && lesson != nullptr && course::why_not_live(*lesson, document.variant(), target.servers())) return;
#if LOCKSTEP_WITH_LIVE
  const live::Tool server = scenario::uses_redis(document.own_scenario()) ? live::Tool::kRedis : live::Tool::kZookeeper;
  if (interactive && target.address.empty() && live::missing_tool(server)) return;  // The screen names it.
#endif
  if (const auto problem = document.play_live(target, interactive)) {
    error = scenario::describe(*problem);
    return;
  }
  open = starting = interactive;
}

void ConnectScreen::poll(Document& document) {
  if (!starting) return;
  const std::optional<LiveStatus> status = document.tape().live_status();
  if (status && status->state == LiveState::kStarting) return;
  starting = false;
  open = status && status->state == LiveState::kFailed;
  if (!status || !open) return;
  error = status->error;
  document.play_simulated();
}

void ConnectScreen::cancel(Document& document) {
  if (starting) document.play_simulated();
  *this = {.target = target};
}

}  // namespace lockstep::gui
