#include "trace/formats/sentences.h"

#include <vector>

#include "i18n/messages.h"
#include "recipes/bug.h"
#include "recipes/machine.h"
#include "scenario/actions.h"

namespace lockstep::trace {
namespace {

using K = EventKind;

SentenceForm make_form(EventKind kind, std::string_view what, i18n::Key key) {
  return {kind, what, i18n::message(Language::kZh, key), i18n::message(Language::kEn, key)};
}

bool fits(const SentenceForm& form, const Event& event) {
  if (form.kind != event.kind) return false;
  const std::string_view what = event.data.what;
  return form.what.empty() || what == form.what ||
         (what.size() > form.what.size() && what.substr(0, form.what.size()) == form.what &&
          what[form.what.size()] == ' ');
}

std::span<const SentenceForm> fixed_forms() {
  // For each kind, the forms with a `what` come first.
  static const SentenceForm rows[] = {
      make_form(K::kStarted, "", "event.started"),
      make_form(K::kLine, "", "event.line"),

      make_form(K::kInput, "Connected", "event.input.connected"),
      make_form(K::kInput, "Disconnected", "event.input.disconnected"),
      make_form(K::kInput, "Expired", "event.input.expired"),
      make_form(K::kInput, "accepted", "event.input.accepted"),
      make_form(K::kInput, "refused", "event.input.refused"),
      make_form(K::kInput, "value", "event.input.value"),
      make_form(K::kInput, "claim refused", "event.input.claim_refused"),
      make_form(K::kInput, "task", "event.input.task"),
      make_form(K::kInput, "yes", "event.input.yes"),
      make_form(K::kInput, "no", "event.input.no"),
      make_form(K::kInput, "start", "event.input.start"),
      make_form(K::kInput, "release", "event.input.release"),
      make_form(K::kInput, "cancel", "event.input.cancel"),
      make_form(K::kInput, "reply", "event.input.reply"),
      make_form(K::kInput, "", "event.input"),

      make_form(K::kSent, "write", "event.sent.write"),
      make_form(K::kSent, "add", "event.sent.add"),
      make_form(K::kSent, "FIN", "event.sent.fin"),
      make_form(K::kSent, "", "event.sent"),
      make_form(K::kArrived, "FIN", "event.arrived.fin"),
      make_form(K::kArrived, "", "event.arrived"),
      make_form(K::kDropped, "no answer", "event.dropped.no_answer"),
      make_form(K::kDropped, "connection refused", "event.dropped.connection_refused"),
      make_form(K::kDropped, "", "event.dropped"),
      make_form(K::kRead, "FIN", "event.read.fin"),
      make_form(K::kRead, "", "event.read"),

      make_form(K::kCommitted, "create", "event.committed.create"),
      make_form(K::kCommitted, "delete", "event.committed.delete"),
      make_form(K::kCommitted, "vanish", "event.committed.vanish"),
      make_form(K::kCommitted, "setData", "event.committed.setdata"),
      make_form(K::kCommitted, "closeSession", "event.committed.closesession"),
      make_form(K::kCommitted, "", "event.committed"),
      make_form(K::kKeyChanged, "set", "event.key_changed.set"),
      make_form(K::kKeyChanged, "extend", "event.key_changed.extend"),
      make_form(K::kKeyChanged, "count", "event.key_changed.count"),
      make_form(K::kKeyChanged, "delete", "event.key_changed.delete"),
      make_form(K::kKeyChanged, "expire", "event.key_changed.expire"),
      make_form(K::kKeyChanged, "receive delete", "event.key_changed.receive_delete"),
      make_form(K::kKeyChanged, "receive", "event.key_changed.receive"),
      make_form(K::kKeyChanged, "", "event.key_changed"),
      make_form(K::kFailedRequest, "", "event.failed_request"),
      make_form(K::kWatchFired, "", "event.watch_fired"),

      make_form(K::kSessionOpened, "", "event.session_opened"),
      make_form(K::kSessionReattached, "", "event.session_reattached"),
      make_form(K::kSessionExpired, "", "event.session_expired"),
      make_form(K::kSessionClosed, "", "event.session_closed"),
      make_form(K::kConnectionClosed, "", "event.connection_closed"),
      make_form(K::kConnected, "", "event.connected"),
      make_form(K::kDisconnected, "no reply", "event.disconnected.no_reply"),
      make_form(K::kDisconnected, "silence", "event.disconnected.silence"),
      make_form(K::kDisconnected, "", "event.disconnected"),
      make_form(K::kExpired, kLocalExpiry, "event.expired.local"),
      make_form(K::kExpired, "", "event.expired"),

      make_form(K::kAcquired, recipes::kOneOfSeveral, "event.acquired.named"),
      make_form(K::kAcquired, "", "event.acquired"),
      make_form(K::kSuspended, recipes::kJobCancelled, "event.suspended.job_cancelled"),
      make_form(K::kSuspended, "", "event.suspended"),
      make_form(K::kConfirmed, recipes::kJobRestarted, "event.confirmed.job_restarted"),
      make_form(K::kConfirmed, "", "event.confirmed"),
      make_form(K::kLost, recipes::kJobCancelled, "event.lost.job_cancelled"),
      make_form(K::kLost, recipes::kReleaseRefused, "event.lost.release_refused"),
      make_form(K::kLost, recipes::kReleaseUnconfirmed, "event.lost.release_unconfirmed"),
      make_form(K::kLost, recipes::kOneOfSeveral, "event.lost.named"),
      make_form(K::kLost, "", "event.lost"),
      make_form(K::kReleased, recipes::kOneOfSeveral, "event.released.named"),
      make_form(K::kReleased, "", "event.released"),
      make_form(K::kTimedOut, recipes::kTriedOnce, "event.timed_out.tried_once"),
      make_form(K::kTimedOut, recipes::kOneOfSeveral, "event.timed_out.named"),
      make_form(K::kTimedOut, "", "event.timed_out"),
      make_form(K::kCancelled, "", "event.cancelled"),
      make_form(K::kFailed, recipes::kNotOwner, "event.failed.not_owner"),
      make_form(K::kFailed, recipes::kWrongThread, "event.failed.wrong_thread"),
      make_form(K::kFailed, recipes::kRetriesExhausted, "event.failed.retries"),
      make_form(K::kFailed, "", "event.failed"),
      make_form(K::kAdopted, "", "event.adopted"),

      make_form(K::kWriteAccepted, "add again", "event.write_accepted.add_again"),
      make_form(K::kWriteAccepted, "add", "event.write_accepted.add"),
      make_form(K::kWriteAccepted, "again", "event.write_accepted.again"),
      make_form(K::kWriteAccepted, "", "event.write_accepted"),
      make_form(K::kWriteRefused, kBelowZero, "event.write_refused.below_zero"),
      make_form(K::kWriteRefused, "", "event.write_refused"),
      make_form(K::kResourceRead, "claim refused", "event.resource_read.claim_refused"),
      make_form(K::kResourceRead, "claim", "event.resource_read.claim"),
      make_form(K::kResourceRead, "known", "event.resource_read.known"),
      make_form(K::kResourceRead, "", "event.resource_read"),

      make_form(K::kTaskChanged, "claim", "event.task_changed.claim"),
      make_form(K::kTaskChanged, "take over", "event.task_changed.take_over"),
      make_form(K::kTaskChanged, "find", "event.task_changed.find"),
      make_form(K::kTaskChanged, "bill again", "event.task_changed.bill_again"),
      make_form(K::kTaskChanged, "bill", "event.task_changed.bill"),
      make_form(K::kTaskChanged, "known", "event.task_changed.known"),
      make_form(K::kTaskChanged, "finish", "event.task_changed.finish"),
      make_form(K::kTaskChanged, "refuse", "event.task_changed.refuse"),
      make_form(K::kTaskChanged, "", "event.task_changed"),
      make_form(K::kIntervened, "heal all", "event.intervened.heal_all"),
      make_form(K::kIntervened, "", "event.intervened"),
      make_form(K::kDeadline, "work done", "event.deadline.work_done"),
      make_form(K::kDeadline, "no answer", "event.deadline.no_answer"),
      make_form(K::kDeadline, "work stopped", "event.deadline.work_stopped"),
      make_form(K::kDeadline, "acquire timeout", "event.deadline.acquire_timeout"),
      make_form(K::kDeadline, "obsolete work done", "event.deadline.obsolete_work"),
      make_form(K::kDeadline, "obsolete", "event.deadline.obsolete"),
      make_form(K::kDeadline, "", "event.deadline"),
      make_form(K::kRoleChanged, "LOOKING", "event.role_changed.looking"),
      make_form(K::kRoleChanged, "FOLLOWING", "event.role_changed.following"),
      make_form(K::kRoleChanged, "LEADING", "event.role_changed.leading"),
      make_form(K::kRoleChanged, "OBSERVING", "event.role_changed.observing"),
      make_form(K::kRoleChanged, "master", "event.role_changed.master"),
      make_form(K::kRoleChanged, "replica", "event.role_changed.replica"),
      make_form(K::kRoleChanged, "", "event.role_changed"),
      make_form(K::kServing, "", "event.serving"),
      make_form(K::kLogged, "", "event.logged"),
      make_form(K::kTruncated, "", "event.truncated"),
      make_form(K::kApplied, "SNAP", "event.applied.snap"),
      make_form(K::kApplied, "", "event.applied"),
      make_form(K::kEnded, "", "event.ended"),
  };
  return rows;
}

/// Each action's form goes before the one that fits every action.
std::vector<SentenceForm> all_forms() {
  std::vector<SentenceForm> forms;
  for (const SentenceForm& form : fixed_forms()) {
    if (form.kind == K::kIntervened && form.what.empty()) {
      for (const scenario::ActionInfo& info : scenario::action_table()) {
        if (!info.log.empty()) forms.push_back(make_form(K::kIntervened, info.word, info.log));
      }
    }
    forms.push_back(form);
  }
  return forms;
}

}  // namespace

std::span<const SentenceForm> sentence_forms() {
  static const std::vector<SentenceForm> forms = all_forms();
  return forms;
}

const SentenceForm& form_of(const Event& event) {
  for (const SentenceForm& form : sentence_forms()) {
    if (fits(form, event)) return form;
  }
  bug("an event's kind has no sentence: it was added to event.h but not to sentences.cpp");
}

bool is_told(EventKind kind) {
  switch (kind) {
    case EventKind::kSent:
    case EventKind::kArrived:
    case EventKind::kRead:
    case EventKind::kInput:
    case EventKind::kDropped:
    case EventKind::kConnected:
    case EventKind::kSessionOpened:
    case EventKind::kConnectionClosed:
    case EventKind::kStarted: return false;
    default: return true;
  }
}

}  // namespace lockstep::trace
