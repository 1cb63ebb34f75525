// Key events for what a client does when it is asked to release the lock or to stop waiting. It may get to the request
// much later, and in another state.
#include <optional>

#include "scenario/client_spec.h"
#include "scene/motion/event_scan.h"
#include "scene/views/parts.h"
#include "trace/names.h"

namespace lockstep::motion {
namespace {

using recipes::CommandKind;
using trace::Belief;
using trace::EventKind;

/// What a client has done about a request.
enum class Response : uint8_t {
  kNoneYet,  ///< for example, a reply must arrive before it can give up
  kGivesUp,
  kFinishes,
  kStopsEarly,
  kStepsDown,
  kStops,  ///< of a client that takes no lock
  kStillWaiting,
  kNotWaiting,
  kNothingToRelease,
};

std::optional<CommandKind> command_in(const trace::Event& event) {
  if (event.kind != EventKind::kInput) return std::nullopt;
  for (const CommandKind kind : {CommandKind::kRelease, CommandKind::kCancel}) {
    if (event.data.what == trace::input_name(recipes::Command{kind})) return kind;
  }
  return std::nullopt;
}

bool was_granted(const trace::ClientRow& row) {
  return row.belief == Belief::kHolding || row.belief == Belief::kSuspended;
}

Response response_to(const trace::Trace& run, const trace::Event& input, CommandKind command) {
  const trace::ClientRow before = row_at(run, input.index - 1, input.lane);
  const trace::ClientRow after = row_at(run, input.index, input.lane);
  const recipes::Traits traits = views::traits_in(run, input.lane);
  const bool releases = command == CommandKind::kRelease;
  const bool has_changed = after.belief != before.belief;
  if (traits.elects && releases && (was_granted(before) || waits_for_lock(before))) return Response::kStepsDown;
  const bool has_paused_job =
      before.belief == Belief::kSuspended && !scenario::spec_of(run.header().scenario, input.lane).job.until_told;
  if (!after.works && (before.works || (has_paused_job && has_changed))) return Response::kStopsEarly;
  if (!traits.contends) return has_changed ? Response::kStops : Response::kNoneYet;
  if (!releases) {
    if (!waits_for_lock(before)) return Response::kNotWaiting;
    return waits_for_lock(after) ? Response::kNoneYet : Response::kGivesUp;
  }
  if (was_granted(before)) return has_changed ? Response::kFinishes : Response::kNoneYet;
  return waits_for_lock(before) ? Response::kStillWaiting : Response::kNothingToRelease;
}

/// Whether the client was already seen to give up when it took the request. It reports that only after cleaning up.
bool gave_up_at_once(const trace::Trace& run, const trace::Event& report) {
  for (int64_t index = report.index - 1; index >= 0; --index) {
    if (run.lane_at(index) != report.lane) continue;
    if (run.kind_at(index) == EventKind::kStarted) return false;
    const trace::Event event = run.event(index);
    const std::optional<CommandKind> command = command_in(event);
    if (!command) continue;
    const Response response = response_to(run, event, *command);
    if (response == Response::kGivesUp || response == Response::kStepsDown) return true;
  }
  return false;
}

Response response_in(const trace::Trace& run, const trace::Event& event) {
  if (event.kind == EventKind::kCancelled) return gave_up_at_once(run, event) ? Response::kNoneYet : Response::kGivesUp;
  const std::optional<CommandKind> command = command_in(event);
  return command ? response_to(run, event, *command) : Response::kNoneYet;
}

}  // namespace

std::optional<KeyEvent> response_event(const trace::Trace& run, const trace::Event& event) {
  const auto says = [&](i18n::Key words, Happening what = Happening::kDetail, Topic topic = Topic::kResponse) {
    return KeyEvent{what, {event}, {event.lane}, words, topic};
  };
  switch (response_in(run, event)) {
    case Response::kNoneYet: break;
    case Response::kGivesUp: return says("motion.cancel", Happening::kFault);
    case Response::kFinishes: return says("motion.release");
    case Response::kStopsEarly: return says("motion.stop_early", Happening::kDetail, Topic::kEarlyStop);
    case Response::kStepsDown: return says("motion.step_down");
    case Response::kStops: return says("motion.stop");
    case Response::kStillWaiting: return says("motion.release_ignored");
    case Response::kNotWaiting: return says("motion.cancel_ignored");
    case Response::kNothingToRelease: return says("motion.release_nothing");
  }
  return std::nullopt;
}

}  // namespace lockstep::motion
