#include "gui/model/connect_screen.h"

#include "gui/model/document.h"
#include "gui/model/lesson_position.h"
#include "live/run/missing_tools.h"

namespace lockstep::gui {
namespace {

std::string missing([[maybe_unused]] live::Tool tool) {
#if LOCKSTEP_WITH_LIVE
  if (const auto problem = live::missing_tool(tool)) return problem->message;
#endif
  return "";
}

}  // namespace

std::string why_no_local_server(const Document& document) {
  return missing(scenario::uses_redis(document.own_scenario()) ? live::Tool::kRedis : live::Tool::kZookeeper);
}

std::string why_no_curator() { return missing(live::Tool::kCurator); }

void ConnectScreen::start(Document& document) {
  *this = {.open = true, .target = target};
  const course::Lesson* lesson = document.lesson();
  if (lesson != nullptr && course::why_not_live(*lesson, document.variant(), target.servers())) return;
  if (target.address.empty() && !why_no_local_server(document).empty()) return;  // The screen says why.
  // A variant is played freely, so it has no steps to wait at.
  const bool is_free = document.has_steps() && !follows_script(document);
  if (const auto problem = document.play_live(target, !is_free)) {
    error = scenario::describe(*problem);
    return;
  }
  open = starting = true;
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
