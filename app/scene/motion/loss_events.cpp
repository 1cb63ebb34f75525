// Why a client stops trusting its lock, and what that means for its write.
#include "scenario/client_spec.h"
#include "scene/motion/event_scan.h"
#include "scene/views/parts.h"

namespace lockstep::motion {
namespace {

using trace::EventKind;

/// The application's last step up to `event`, from which a notice follows. `event` itself if none was recorded.
trace::Event step_behind(const trace::Trace& run, const trace::Event& event) {
  for (int64_t index = event.index; index >= 0; --index) {
    const EventKind kind = run.kind_at(index);
    const bool is_step = kind == EventKind::kInput || kind == EventKind::kLine || kind == EventKind::kDeadline;
    if (is_step && run.lane_at(index) == event.lane) return run.event(index);
  }
  return event;
}

/// Whether the client was about to send a write before this step, and no longer is.
bool forestalls_write(const trace::Trace& run, const trace::Event& step) {
  const scenario::Scenario& played = run.header().scenario;
  const int line = recipes::line_named(scenario::recipe_of(played, scenario::spec_of(played, step.lane)), "write");
  const auto is_at_write = [&](int64_t position) {
    const trace::ClientRow row = row_at(run, position, step.lane);
    return line != 0 && row.at_line && row.line == line;
  };
  return step.kind != EventKind::kLine && is_at_write(step.index - 1) && !is_at_write(step.index);
}

/// Whether the last expiry that the client library reported was decided by its own clock.
bool has_assumed_expiry(const trace::Trace& run, const trace::Event& step) {
  for (int64_t index = step.index; index >= 0; --index) {
    if (run.kind_at(index) == EventKind::kExpired && run.lane_at(index) == step.lane)
      return run.event(index).data.what == trace::kLocalExpiry;
  }
  return false;
}

i18n::Key loss_reason(const trace::Trace& run, const trace::Event& step) {
  /// An input or a deadline that ends a client's hold.
  struct Reason {
    std::string_view what;
    i18n::Key words;
  };
  constexpr Reason kReasons[] = {{"lease over", "motion.lose_by_lease"},
                                 {"reply (integer) 0", "motion.lose_by_renewal"},
                                 {"refused", "motion.lose_by_database"},
                                 {"claim refused", "motion.lose_by_database"},
                                 {"value", "motion.lose_by_database"}};
  for (const Reason& reason : kReasons) {
    if (step.data.what == reason.what) return reason.words;
  }
  if (step.data.what == zk::name_of(zk::SessionState::kExpired))
    return has_assumed_expiry(run, step) ? i18n::Key("motion.lose_by_guess") : i18n::Key("motion.lose_by_expiry");
  const std::string node = row_at(run, step.index - 1, step.lane).node;
  const bool has_lost_node =
      !node.empty() && !scenario::uses_redis(run.header().scenario) && run.snapshot(step.index).znodes.count(node) == 0;
  return has_lost_node ? i18n::Key("motion.lose_by_node") : i18n::Key("motion.lose");
}

}  // namespace

i18n::Key loss_words(const trace::Trace& run, const trace::Event& event) {
  if (views::traits_in(run, event.lane).elects) return "motion.lose_leadership";
  const trace::Event step = step_behind(run, event);
  return forestalls_write(run, step) ? i18n::Key("motion.lose_before_write") : loss_reason(run, step);
}

i18n::Key suspension_words(const trace::Trace& run, const trace::Event& event) {
  return forestalls_write(run, step_behind(run, event)) ? i18n::Key("motion.suspend_before_write")
                                                        : i18n::Key("motion.suspend");
}

}  // namespace lockstep::motion
