#include "gui/model/connect_screen.h"

#include "course/lesson/released_course.h"
#include "gui/model/document.h"
#include "live/run/missing_tools.h"

namespace lockstep::gui {

std::optional<scenario::Problem> missing_local_server([[maybe_unused]] const Document& document) {
#if LOCKSTEP_WITH_LIVE
  // Released drive scripts press Start, and then expect the error.
  if (!course::uses_released_course())
    return live::missing_tool(scenario::uses_redis(document.own_scenario()) ? live::Tool::kRedis
                                                                            : live::Tool::kZookeeper);
#endif
  return std::nullopt;
}

void ConnectScreen::start(Document& document, bool interactive) {
  *this = {.open = true, .target = target};
  const course::Lesson* lesson = document.lesson();
  if (interactive && lesson != nullptr && course::why_not_live(*lesson, document.variant(), target.servers())) return;
  if (interactive && target.address.empty() && missing_local_server(document)) return;  // The screen names it.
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
