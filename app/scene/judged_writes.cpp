#include "scene/judged_writes.h"

#include <string>

#include "trace/faults.h"
#include "trace/locks.h"

namespace lockstep::scene {
namespace {

bool is_write_verdict(trace::EventKind kind) {
  return kind == trace::EventKind::kWriteAccepted || kind == trace::EventKind::kWriteRefused;
}

bool has_read_stale_value(const trace::Trace& run, const trace::Event& write) {
  bool has_changed = false;
  for (int64_t index = write.index - 1; index >= 0; --index) {
    const trace::EventKind kind = run.kind_at(index);
    if (kind == trace::EventKind::kWriteAccepted) has_changed |= run.event(index).data.peer != write.data.peer;
    if (kind == trace::EventKind::kResourceRead && run.event(index).data.peer == write.data.peer) return has_changed;
  }
  return false;
}

}  // namespace

int64_t verdict_event(const trace::Trace& run, int64_t row) {
  for (int64_t index = 0; index < run.size(); ++index) {
    if (is_write_verdict(run.kind_at(index)) && --row == 0) return index;
  }
  return trace::kNoEvent;
}

bool is_forced(const trace::Trace& run, int64_t verdict) {
  for (int64_t index = verdict - 1; index >= 0 && !is_write_verdict(run.kind_at(index)); --index) {
    if (run.kind_at(index) != trace::EventKind::kIntervened) continue;
    const trace::Event event = run.event(index);
    const auto fault = trace::fault_of(event);
    if (fault && fault->action == scenario::Action::kForce && event.data.error.empty()) return true;
  }
  return false;
}

bool is_below_zero(const trace::Trace& run, int64_t verdict) {
  return verdict != trace::kNoEvent && run.event(verdict).data.what == trace::kBelowZero;
}

Staleness staleness_of(const trace::Trace& run, int64_t verdict) {
  if (verdict == trace::kNoEvent) return Staleness::kLostLock;
  const trace::Event write = run.event(verdict);
  const std::string& client = write.data.peer;
  const trace::Snapshot now = run.snapshot(verdict);
  const trace::ClientRow* row = trace::find(now.clients, client);
  if (row == nullptr) return Staleness::kLostLock;
  if (row->call_site == trace::CallSite::kUncommitted)
    return has_read_stale_value(run, write) ? Staleness::kStaleRead : Staleness::kReleasedEarly;
  for (int64_t index = verdict - 1; index >= 0; --index) {
    if (run.kind_at(index) != trace::EventKind::kAcquired || run.lane_at(index) != client) continue;
    if (trace::holds_in(trace::truth_for(trace::truth_of(run.snapshot(index), run.lock_path()), *row), client))
      return Staleness::kLostLock;
  }
  return Staleness::kNeverHeld;
}

}  // namespace lockstep::scene
