#include "scene/stage/stage_call_site.h"

#include <optional>
#include <string>

#include "i18n/messages.h"
#include "scene/stage/stage_history.h"
#include "scene/stage/stage_model.h"

namespace lockstep::scene {
namespace {

/// "stock = 70"; empty if the value that the client read is unknown.
std::string uncommitted_write(const StageInput& input, const Member& member) {
  if (member.spec == nullptr || member.spec->job.writes.empty()) return {};
  const recipes::JobPlan& job = member.spec->job;
  if (job.sum == recipes::Sum::kNone) return value_text(input, job.writes.back());
  if (job.sum == recipes::Sum::kByResource) return change_text(input, job.writes.back());
  const std::optional<int64_t> read = last_value_read(input, member);
  return read ? value_text(input, recipes::added(*read, job.writes.back())) : std::string();
}

}  // namespace

std::string call_site_note(const StageInput& input, const Census& census, const Member& member) {
  using trace::CallSite;
  if (member.row->process == trace::Process::kCrashed) return {};
  const auto say = [&](i18n::Key key) { return i18n::tr(input.language, key); };
  switch (member.row->call_site) {
    case CallSite::kNone: break;
    case CallSite::kInTransaction: return say("scene.note_in_transaction");
    case CallSite::kUncommitted: {
      const std::string write = uncommitted_write(input, member);
      if (write.empty()) return say("scene.note_uncommitted_briefly");
      return i18n::tr(input.language, "scene.note_uncommitted", write);
    }
    case CallSite::kAcquireFailed: return say("scene.note_acquire_failed");
    case CallSite::kReleaseThrew: return "IllegalMonitorStateException";
    case CallSite::kFreedEarly:
      return say(trace::holds_in(census.truth, member.id) ? "scene.note_freeing_early" : "scene.note_freed_early");
    case CallSite::kNotReentrant: return say("scene.note_not_reentrant");
    case CallSite::kSecondAcquire:
      return say(member.row->belief == recipes::Belief::kWaiting ? "scene.waits_for_itself"
                                                                 : "scene.note_second_acquire");
    case CallSite::kOtherThread: return say("scene.note_wrong_thread");
    case CallSite::kNotReleased: return say("scene.note_not_released");
  }
  return {};
}

}  // namespace lockstep::scene
