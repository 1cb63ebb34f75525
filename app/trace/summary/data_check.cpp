#include "trace/summary/data_check.h"

#include "trace/locks.h"
#include "trace/summary/client_states.h"

namespace lockstep::trace {

DataCheck::DataCheck(CheckInput input) : in_(input), causes_(input), znode_(input) {
  applies_ = znode_.applies() || !in_.scenario().resource.tasks.empty() ||
             in_.plans.any([](const ClientPlan& plan) { return !plan.job.writes.empty() && !plan.job.until_told; });
}

void DataCheck::read(int64_t index) {
  causes_.read(index);
  znode_.read(index);
  read_stopped_jobs(index);
  const EventKind kind = in_.run.kind_at(index);
  if (kind == EventKind::kWriteAccepted) read_accepted(in_.run.event(index));
  if (kind == EventKind::kTaskChanged) read_task(in_.run.event(index));
  if (kind == EventKind::kResourceRead) read_registration(in_.run.event(index));
  if (kind != EventKind::kWriteRefused) return;
  const Event write = in_.run.event(index);
  if (write.data.stale || write.data.what == kBelowZero || is_of_earlier_grant(write)) return;
  in_.harms.add(
      {.kind = HarmKind::kValidWriteRejected, .clients = {write.data.peer}, .cause = causes_.of_rejected(write)},
      index);
}

/// A client can own the lock again by the time that a write of its last turn arrives. The check should reject that write.
bool DataCheck::is_of_earlier_grant(const Event& write) const {
  const ClientRow* row = find(in_.now().clients, write.data.peer);
  if (row == nullptr || !in_.plans.of(write.data.peer).traits.contends || write.data.token < 0) return false;
  // A write under several locks may show the token of any of them.
  return is_queued(*row) || (row->token >= 0 && row->token != write.data.token && !in_.run.has_own_locks());
}

/// A holder whose token is rejected before it reads cannot write either.
void DataCheck::read_registration(const Event& read) {
  const ClientRow* row = find(in_.now().clients, read.data.peer);
  if (read.data.what != "claim refused" || row == nullptr || row->token != read.data.token) return;
  if (!holds_all(truth_of(in_.now(), in_.run.lock_path()), read.data.peer, *row)) return;
  in_.harms.add(
      {.kind = HarmKind::kValidWriteRejected, .clients = {read.data.peer}, .cause = causes_.of_rejected(read)},
      read.index);
}

void DataCheck::read_accepted(const Event& write) {
  const ResourceRow* resource = find(in_.now().resources, write.lane);
  Harm harm = {.kind = HarmKind::kStaleWrite,
               .clients = {write.data.peer},
               .expected = in_.summarizer.incidents().expected_value(),
               .value = resource != nullptr ? resource->value : write.data.value};
  const recipes::Sum sum = in_.plans.of(write.data.peer).job.sum;
  const std::vector<LostUpdate>& lost = in_.incidents().lost_updates;
  if (!lost.empty() && lost.back().write.index == write.index) {
    harm.kind = HarmKind::kLostUpdate;
    harm.other = lost.back().overwritten;
    harm.cause = causes_.of_lost_update(write);
    in_.harms.add(std::move(harm), write.index);
  } else if (write.data.what.ends_with(kAgain) && sum != recipes::Sum::kByClient) {
    harm.kind = HarmKind::kRepeatedWrite;
    in_.harms.add(std::move(harm), write.index);
  } else if (write.data.stale) {
    harm.cause = causes_.of_stale(write);
    const bool is_change = sum != recipes::Sum::kNone;  // The arithmetic has found nothing wrong with it.
    if (is_change) harm.ends_at = write.index + 1;
    (is_change ? in_.risks : in_.harms).add(std::move(harm), write.index);
  }
  causes_.remember(write);
}

void DataCheck::read_task(const Event& change) {
  const EventData& data = change.data;
  const TaskRow* task = find(in_.now().tasks, data.path);
  if (task == nullptr) return;
  if (data.what.starts_with("bill") && task->bills > 1)
    in_.harms.add({HarmKind::kBilledTwice, {data.peer}, data.path}, change.index);
  if (data.what == "finish" && task->bills == 0)
    in_.harms.add({HarmKind::kNotBilled, {data.peer}, data.path}, change.index);
}

void DataCheck::read_stopped_jobs(int64_t index) {
  const EventKind kind = in_.run.kind_at(index);
  if (kind == EventKind::kAcquired || kind == EventKind::kConfirmed) in_.risks.close(interrupted_, index);
  const std::vector<StoppedJob>& jobs = in_.incidents().stopped_jobs;
  for (; stopped_jobs_ < jobs.size(); ++stopped_jobs_) {
    // A job that stops because its write was rejected is reported by that rejection.
    if (kind == EventKind::kInput && in_.run.event(index).data.what.ends_with("refused")) continue;
    in_.risks.close(interrupted_, index);
    interrupted_ = in_.risks.add({HarmKind::kInterruptedJob, {jobs[stopped_jobs_].client}}, index);
  }
}

}  // namespace lockstep::trace
