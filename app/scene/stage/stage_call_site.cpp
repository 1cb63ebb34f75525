#include "scene/stage/stage_call_site.h"

#include <optional>
#include <string>
#include <variant>

#include "i18n/messages.h"
#include "scene/stage/stage_history.h"
#include "scene/stage/stage_resources.h"

namespace lockstep::scene {
namespace {

void set_quote(const StageInput& input, i18n::Key says, ClientView& client) {
  client.quote = i18n::tr(input.language, "scene.quote", i18n::tr(input.language, says));
  client.brief_quote.clear();
}

/// "stock = 70"; empty if the value that the client read is unknown.
std::string uncommitted_write(const StageInput& input, const Member& member) {
  const recipes::JobPlan& job = member.spec->job;
  if (job.writes.empty()) return {};
  if (job.sum == recipes::Sum::kNone) return value_text(input, job.writes.back());
  if (job.sum == recipes::Sum::kByResource) return change_text(input, job.writes.back());
  const std::optional<int64_t> read = last_value_read(input, member);
  return read ? value_text(input, recipes::added(*read, job.writes.back())) : std::string();
}

void mark_late_commit(const StageInput& input, const Member& member, ClientView& client) {
  const trace::ClientRow& row = *member.row;
  if (!row.works) return;
  if (row.belief == recipes::Belief::kHolding) {
    client.note = {i18n::tr(input.language, "scene.note_in_transaction")};
    return;
  }
  set_quote(input, row.belief == recipes::Belief::kReleasing ? "scene.says_releasing" : "scene.says_released", client);
  client.note = {i18n::tr(input.language, "scene.note_uncommitted_briefly")};
  if (const std::string write = uncommitted_write(input, member); !write.empty()) {
    client.note.insert(client.note.begin(), i18n::tr(input.language, "scene.note_uncommitted", write));
  }
}

void mark_ignored_failure(const StageInput& input, const Member& member, ClientView& client) {
  const recipes::Belief belief = member.row->belief;
  if (belief == recipes::Belief::kHolding && member.row->token < 0) {
    client.hold_count = 0;
    client.note = {i18n::tr(input.language, "scene.note_acquire_failed"),
                   i18n::tr(input.language, "scene.note_acquire_failed_briefly")};
    if (client.danger == trace::Danger::kDangerous) client.chip = i18n::message(input.language, "scene.never_acquired");
  } else if (belief == recipes::Belief::kFailed) {
    const std::optional<trace::Event> notice = last_notice(input, member);
    if (!notice || notice->kind != trace::EventKind::kTimedOut) return;
    set_quote(input, "scene.says_not_owner", client);
    client.note = {"IllegalMonitorStateException"};
  }
}

void mark_second_acquire(const StageInput& input, const Member& member, ClientView& client) {
  const recipes::Belief belief = member.row->belief;
  client.hold_count = 0;
  if (belief == recipes::Belief::kHolding) client.note = {i18n::tr(input.language, "scene.note_not_reentrant")};
  const bool queues = belief == recipes::Belief::kAcquiring || belief == recipes::Belief::kWaiting;
  if (!queues || !client.holds || member.row->token < 0) return;
  client.note = {i18n::tr(input.language, "scene.note_second_acquire")};
  client.danger = trace::Danger::kNone;  // It knows that its first node is at the head of the queue.
  client.stuck = belief == recipes::Belief::kWaiting;
  client.chip = client.stuck ? i18n::tr(input.language, "scene.waits_for_itself") : std::string();
  client.brief_chip = client.chip;
}

}  // namespace

void mark_call_site(const StageInput& input, const Member& member, ClientView& client) {
  const trace::ClientRow& row = *member.row;
  if (member.spec == nullptr || row.process == trace::Process::kCrashed) return;
  const auto* mutex = std::get_if<recipes::ReentrantMutexOptions>(&member.spec->options);
  if (mutex == nullptr) return;
  if (mutex->not_reentrant) mark_second_acquire(input, member, client);
  if (mutex->release_before_commit) mark_late_commit(input, member, client);
  if (mutex->ignore_failed_acquire) mark_ignored_failure(input, member, client);
  if (mutex->releases < mutex->acquires && row.belief == recipes::Belief::kHolding && row.line == 0) {
    client.note = {i18n::tr(input.language, "scene.note_not_released"),
                   i18n::tr(input.language, "scene.note_not_released_briefly")};
  }
}

}  // namespace lockstep::scene
