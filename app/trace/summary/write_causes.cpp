#include "trace/summary/write_causes.h"

#include <algorithm>

#include "trace/faults.h"

namespace lockstep::trace {

void WriteCauses::read(int64_t index) {
  const EventKind kind = in_.run.kind_at(index);
  if (kind == EventKind::kAcquired) read_grant(in_.run.event(index));
  if (kind != EventKind::kIntervened) return;
  const std::optional<scenario::Intervention> fault = fault_of(in_.run.event(index));
  if (fault && fault->action == scenario::Action::kPromote) has_failed_over_ = true;
}

void WriteCauses::read_handover(const std::string& next_holder) {
  if (const ClientRow* row = find(in_.now().clients, latest_holder_)) {
    const bool has_released = row->call_site == CallSite::kFreedEarly || row->call_site == CallSite::kUncommitted;
    const bool keeps_node = in_.now().znodes.contains(row->node);  // as a reader does
    if (believes_to_hold(*row) && !has_released && !keeps_node) overtaken_.insert(latest_holder_);
  }
  overtaken_.erase(next_holder);
  latest_holder_ = next_holder;
}

void WriteCauses::read_grant(const Event& grant) {
  read_handover(grant.lane);
  if (grant.data.token < 0) return;
  latest_token_ = grant.data.token;
  Grant& first = grants_.try_emplace(latest_token_, Grant{grant.index, grant.lane}).first->second;
  // Each of several locks numbers its own nodes.
  if (first.client == grant.lane || in_.run.has_own_locks()) return;
  first.repeated = has_failed_over_ ? Cause::kTokenRepeatedByFailover : Cause::kTokenRepeated;
}

void WriteCauses::remember(const Event& write) {
  previous_ = write.data;
  previous_bug_ = write.data.stale ? why_never_held(write.data.peer) : Cause::kUnknown;
  previous_rule_ = rule_for(write);
  highest_token_ = std::max(highest_token_, write.data.token);
}

RegisterRule WriteCauses::rule_for(const Event& write) const {
  const ResourceRow* resource = find(in_.now().resources, write.lane);
  return resource == nullptr ? RegisterRule::kNone : resource->rule;
}

Cause WriteCauses::why_never_held(const std::string& client) const {
  const ClientRow* row = find(in_.now().clients, client);
  if (row == nullptr) return Cause::kUnknown;
  if (row->call_site == CallSite::kAcquireFailed) return Cause::kIgnoredTimeout;
  if (!in_.now().znodes.contains(row->node)) return Cause::kUnknown;  // It may have held the lock, and lost it.
  const recipes::Variation variation = in_.plans.of(client).behavior.variation;
  if (variation == recipes::Variation::kSkipsRecheck) return Cause::kSkippedRecheck;
  return variation == recipes::Variation::kTakesNoNodeAsLock ? Cause::kMissingPredecessor : Cause::kUnknown;
}

Cause WriteCauses::of_lost_update(const Event& write) const {
  if (!in_.plans.of(write.data.peer).traits.contends || !in_.plans.of(previous_.peer).traits.contends)
    return Cause::kNoLock;
  if (write.data.stale) {
    const Cause bug = why_never_held(write.data.peer);
    return bug != Cause::kUnknown ? bug : why_not_fenced(write.data, previous_, rule_for(write));
  }
  if (previous_bug_ != Cause::kUnknown) return previous_bug_;
  if (previous_.stale) {
    const Cause cause = why_not_fenced(previous_, write.data, previous_rule_);
    const bool would_pass_check = previous_.token >= highest_token_;
    const bool needs_claim =
        cause == Cause::kNoCheck && would_pass_check && !in_.plans.of(write.data.peer).job.claim_first;
    return needs_claim ? Cause::kNoCheckOrClaim : cause;
  }
  const Truth truth = truth_of(in_.now(), in_.run.lock_path());
  const ClientRow* writer = find(in_.now().clients, write.data.peer);
  const ClientRow* overwritten = find(in_.now().clients, previous_.peer);
  if (writer == nullptr || overwritten == nullptr) return Cause::kUnknown;
  const bool reads = !writer->node.empty() && recipes::is_reader(zk::name_in(writer->node));
  return reads || truth.permits > 1 || writer->locks != overwritten->locks ? Cause::kSharedLock : Cause::kUnknown;
}

Cause WriteCauses::of_stale(const Event& write) const {
  if (in_.plans.of(write.data.peer).traits.follows) return Cause::kOldVersion;
  if (const Cause bug = why_never_held(write.data.peer); bug != Cause::kUnknown) return bug;
  EventData next_holder;
  next_holder.token = latest_token_;
  return why_not_fenced(write.data, next_holder, rule_for(write));
}

Cause WriteCauses::why_not_fenced(const EventData& stale, const EventData& other, RegisterRule rule) const {
  const ClientPlan& plan = in_.plans.of(stale.peer);
  // A client with one of these bugs may also simply have been paused.
  if (!overtaken_.contains(stale.peer)) {
    if (plan.behavior.releases_before_commit) return Cause::kReleasedBeforeCommit;
    if (plan.behavior.frees_early) return Cause::kFreedEarly;
  }
  if (stale.token < 0) return plan.traits.several_masters ? Cause::kNoRedlockToken : Cause::kNoToken;
  // A client that wrongly thinks it has been granted the lock has the higher token, so no check can stop it.
  const Cause token_fault = fault_in_tokens(stale.token, other.token);
  if (token_fault == Cause::kUnknown && other.token >= 0 && stale.token > other.token) return Cause::kUnknown;
  if (rule == RegisterRule::kNone) {
    const bool checks_itself = plan.behavior.variation == recipes::Variation::kChecksTokenItself;
    return checks_itself ? Cause::kCheckedInClient : Cause::kNoCheck;
  }
  if (token_fault != Cause::kUnknown) return token_fault;
  if (other.peer.empty()) return Cause::kBeforeNextHolder;
  return in_.plans.of(other.peer).job.claim_first ? Cause::kUnknown : Cause::kTokenTooLate;
}

Cause WriteCauses::fault_in_tokens(int64_t one, int64_t other) const {
  const auto first = grants_.find(one);
  const auto second = grants_.find(other);
  if (first == grants_.end() || second == grants_.end()) return Cause::kUnknown;
  if (first->second.repeated != Cause::kUnknown) return first->second.repeated;
  if (second->second.repeated != Cause::kUnknown) return second->second.repeated;
  const bool is_ordered = (one < other) == (first->second.event < second->second.event);
  return is_ordered ? Cause::kUnknown : Cause::kTokenOutOfOrder;
}

Cause WriteCauses::of_rejected(const Event& write) const {
  const ResourceRow* resource = find(in_.now().resources, write.lane);
  if (resource == nullptr || resource->rule == RegisterRule::kNone) return Cause::kUnknown;
  const ClientPlan& plan = in_.plans.of(write.data.peer);
  if (write.data.token < 0) return plan.traits.several_masters ? Cause::kNoRedlockToken : Cause::kUnknown;
  if (resource->rule == RegisterRule::kClaimed && !plan.job.claim_first) return Cause::kNotRegistered;
  if (write.data.token < resource->token_max) return Cause::kLowerToken;
  const bool needs_greater = resource->rule == RegisterRule::kGreater && write.data.token == resource->token_max;
  return needs_greater ? Cause::kEqualToken : Cause::kUnknown;
}

}  // namespace lockstep::trace
