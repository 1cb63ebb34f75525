#include "trace/summary/exclusion_check.h"

#include "trace/summary/foreign_nodes.h"

namespace lockstep::trace {
namespace {

/// A small overlap is reported again whenever its size changes, so that its light has the right number.
constexpr size_t kCountedClientsMax = 8;

Cause cause_in_client(const ClientPlan& plan, const ClientRow& row) {
  if (row.call_site == CallSite::kFreedEarly) return Cause::kFreedEarly;
  if (row.call_site == CallSite::kAcquireFailed) return Cause::kIgnoredTimeout;
  if (row.call_site == CallSite::kUncommitted) return Cause::kReleasedBeforeCommit;
  if (plan.behavior.variation == recipes::Variation::kSkipsRecheck) return Cause::kSkippedRecheck;
  if (plan.behavior.variation == recipes::Variation::kTakesNoNodeAsLock) return Cause::kMissingPredecessor;
  return Cause::kUnknown;
}

/// Its application has received the event, unlike that of a client that is still paused.
bool has_ignored_disconnect(const ClientPlan& plan, const ClientRow& row) {
  return plan.behavior.ignores_disconnects && row.process == Process::kRunning && row.inputs == 0 &&
         row.connection != Connection::kConnected;
}

}  // namespace

ExclusionCheck::ExclusionCheck(CheckInput input)
    : in_(input),
      applies_(in_.plans.any([](const ClientPlan& plan) { return plan.traits.contends; })),
      key_losses_(input) {}

void ExclusionCheck::read(int64_t index) {
  if (!applies_) return;
  key_losses_.read(index);
  for (const auto& [path, lock] : in_.summarizer.locks()) follow_overlap(lock, overlaps_[path], index);

  const Incidents& incidents = in_.incidents();
  if (!incidents.foreign_deletes.empty() && incidents.foreign_deletes.back().deletion.index == index) {
    const ForeignDelete& last = incidents.foreign_deletes.back();
    in_.harms.add({.kind = HarmKind::kForeignDelete,
                   .clients = {last.deletion.data.peer},
                   .other = last.owner,
                   .ends_at = index + 1},
                  index);
  }
  const bool release_failed = !incidents.failed_releases.empty() && incidents.failed_releases.back().index == index;
  if (release_failed || in_.run.kind_at(index) == EventKind::kAcquired) in_.risks.close(failed_release_, index);
  if (release_failed) failed_release_ = in_.risks.add({HarmKind::kFailedRelease, {in_.run.lane_at(index)}}, index);
}

void ExclusionCheck::look(const Truth& truth, int64_t index) {
  if (applies_) in_.risks.follow(foreign_node_, foreign_node_risk(in_.run, in_.now()), index);
  if (!applies_ || in_.run.header().source == Source::kSampled) return;
  std::optional<Harm> mistaken;
  for (const auto& [id, row] : in_.now().clients) {
    if (!believes_to_hold(row) || holds_all(truth, id, row)) continue;
    if (!mistaken) mistaken = Harm{HarmKind::kFalseBelief};
    mistaken->clients.push_back(id);
  }
  in_.risks.follow(false_belief_, mistaken, index);
}

void ExclusionCheck::follow_overlap(const Summarizer::Lock& lock, Findings::Open& open, int64_t index) {
  const bool has_holders = lock.believers.open_overlap() != nullptr;
  if (!has_holders && lock.users.open_overlap() == nullptr) {
    in_.harms.close(open, index);
    return;
  }
  const OverlapTracker& group = has_holders ? lock.believers : lock.users;
  const HarmKind kind = has_holders ? HarmKind::kTwoHolders : HarmKind::kTwoWorkers;
  const Harm* known = in_.harms.get(open);
  const bool is_recounted = known != nullptr && known->clients.size() != group.size() &&
                            known->clients.size() <= kCountedClientsMax && group.size() > 1;
  const bool has_new_cause = known != nullptr && known->cause == Cause::kSessionLost &&
                             in_.run.kind_at(index) == EventKind::kInput && group.size() > 1 &&
                             group.size() <= kCountedClientsMax &&
                             cause_of_conflict(group.members()) == Cause::kIgnoredDisconnect;
  if (known != nullptr && known->kind == kind && !is_recounted && !has_new_cause) return;
  in_.harms.close(open, index);
  Harm overlap = {kind, group.members()};
  overlap.cause = cause_of_conflict(overlap.clients);
  open = in_.harms.add(std::move(overlap), index);
}

Cause ExclusionCheck::cause_of_conflict(const std::vector<std::string>& clients) const {
  const Snapshot& now = in_.now();
  Cause bug = Cause::kUnknown;
  bool has_lost_session = false;
  for (const std::string& id : clients) {
    const ClientRow* row = find(now.clients, id);
    if (row == nullptr) continue;
    const SessionRow* session = find(now.sessions, row->session);
    const bool has_ended = session != nullptr && session->life != SessionLife::kLive;
    if (has_ended && has_ignored_disconnect(in_.plans.of(id), *row)) return Cause::kIgnoredDisconnect;
    has_lost_session = has_lost_session || has_ended;
    if (bug == Cause::kUnknown) bug = cause_in_client(in_.plans.of(id), *row);
  }
  // A client with a bug may also simply have been paused.
  if (has_lost_session) return Cause::kSessionLost;
  if (bug != Cause::kUnknown) return bug;
  if (scenario::uses_redis(in_.scenario())) return key_losses_.cause_among(clients);
  return now.counters.sessions_expired > 0 ? Cause::kUnknown : Cause::kLockCode;
}

}  // namespace lockstep::trace
