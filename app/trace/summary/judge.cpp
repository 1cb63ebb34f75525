#include "trace/summary/judge.h"

#include "trace/summary/summarizer.h"

namespace lockstep::trace {

bool precedes_grant(const Trace& run, int64_t index) {
  return index + 1 < run.size() && run.kind_at(index + 1) == EventKind::kAcquired;
}

Invariant invariant_of(HarmKind kind) {
  if (kind < HarmKind::kLostUpdate) return Invariant::kExclusion;
  return kind < HarmKind::kDeadlock ? Invariant::kData : Invariant::kProgress;
}

Judge judge(const Trace& run) {
  Judge judged(run);
  for (int64_t index = 0; index < run.size(); ++index) judged.read(index);
  judged.finish();
  return judged;
}

Standing Judge::standing(Invariant invariant, int64_t position) const {
  for (const Harm& harm : harms_) {
    if (invariant_of(harm.kind) == invariant && harm.lasts_at(position)) return Standing::kViolated;
  }
  return Standing::kHolds;
}

Judge::Judge(const Trace& run) : run_(run), summarizer_(std::make_shared<Summarizer>(run)) {}

void Judge::read(int64_t index) {
  constexpr TimeUs kCheckEveryUs = 250 * kMillisecond;
  const EventKind kind = run_.kind_at(index);
  const bool may_unblock = kind == EventKind::kIntervened || kind == EventKind::kAcquired;
  if (!may_unblock && run_.ends_moment(index - 1) && run_.time_at(index) - checked_us_ >= kCheckEveryUs)
    check_blockage(index, false);
  summarizer_->read_event(index);
  if (may_unblock && blockage_ && !blockage_in(run_, summarizer_->now())) check_blockage(index, false);

  follow_overlaps(index);
  read_incidents(index);
  if (kind == EventKind::kWriteAccepted || kind == EventKind::kWriteRefused || kind == EventKind::kTaskChanged)
    read_write(run_.event(index));
  if (kind != EventKind::kEnded) return;
  const EventData ending = run_.event(index).data;
  if (ending.peer.empty()) return;
  finish();
  harms_.push_back({.kind = HarmKind::kGraded, .clients = {ending.peer}, .other = ending.error, .event = index});
}

void Judge::finish() {
  if (!run_.empty()) check_blockage(run_.size() - 1, true);
}

void Judge::follow_overlaps(int64_t index) {
  for (const auto& [path, lock] : summarizer_->locks_) {
    std::optional<Harm> now;
    if (const Overlap* holders = lock.believers.open_overlap()) {
      now = Harm{HarmKind::kTwoHolders, {holders->clients.begin(), holders->clients.end()}};
    } else if (const Overlap* workers = lock.workers.open_overlap()) {
      now = Harm{HarmKind::kTwoWorkers, {workers->clients.begin(), workers->clients.end()}};
    }
    follow(overlaps_[path], now, index);
  }
}

void Judge::follow(std::optional<size_t>& open, const std::optional<Harm>& now, int64_t index) {
  if (open && now && harms_[*open].kind == now->kind) return;
  if (open) harms_[*open].ends_at = index;
  open.reset();
  if (!now) return;
  open = harms_.size();
  harms_.push_back(*now);
  harms_.back().event = index;
}

void Judge::read_incidents(int64_t index) {
  const Incidents& incidents = summarizer_->incidents_.found();
  for (const Starvation& one : incidents.starvations) {
    if (one.event == index) follow(starving_[one.client], Harm{HarmKind::kStarved, {one.client}}, index);
    if (one.ends_at == index) follow(starving_[one.client], std::nullopt, index);
  }
  if (incidents.foreign_deletes.empty()) return;
  const ForeignDelete& last = incidents.foreign_deletes.back();
  if (last.deletion.index != index) return;
  harms_.push_back({.kind = HarmKind::kForeignDelete,
                    .clients = {last.deletion.data.peer},
                    .other = last.owner,
                    .event = index,
                    .ends_at = index + 1});
}

void Judge::read_write(const Event& event) {
  const EventData& data = event.data;
  const auto add = [&](HarmKind kind, const std::string& other = {}, int64_t expected = 0) {
    harms_.push_back({kind, {data.peer}, other, expected, event.index});
  };
  const std::vector<LostUpdate>& lost = summarizer_->incidents_.found().lost_updates;
  if (event.kind == EventKind::kTaskChanged) {
    const TaskRow* task = find(summarizer_->now().tasks, data.path);
    if (task != nullptr && data.what.starts_with("bill") && task->bills > 1) add(HarmKind::kBilledTwice, data.path);
    if (task != nullptr && data.what == "finish" && task->bills == 0) add(HarmKind::kNotBilled, data.path);
  } else if (event.kind == EventKind::kWriteRefused) {
    if (!data.stale) add(HarmKind::kValidWriteRejected);
  } else if (!lost.empty() && lost.back().write.index == event.index) {
    add(HarmKind::kLostUpdate, lost.back().overwritten, lost.back().expected);
  } else if (data.what.ends_with(kAgain)) {
    add(HarmKind::kRepeatedWrite);
  } else if (data.stale) {
    add(HarmKind::kStaleWrite);
  }
}

/// What a session's expiry or an election could still clear counts only after the time for that has passed.
TimeUs Judge::patience_for(HarmKind blockage, bool has_ended) const {
  if (has_ended && blockage < HarmKind::kHungHolder) return 0;
  if (blockage < HarmKind::kAbandoned) return kSecond;
  const scenario::Scenario& played = run_.header().scenario;
  return played.clients.front().session_timeout_us + played.tick_us;
}

void Judge::check_blockage(int64_t index, bool has_ended) {
  checked_us_ = run_.time_at(index);
  std::optional<Harm> now = blockage_in(run_, summarizer_->now());
  if (!now && suspected_ && suspected_->kind == HarmKind::kNeverWoken) {
    // What has arrived for a client without a watch is only the reply to a heartbeat.
    const ClientRow* row = find(summarizer_->now().clients, suspected_->clients.front());
    if (row != nullptr && row->unread > 0 && row->belief == Belief::kWaiting && row->process == Process::kRunning)
      now = suspected_;
  }
  if (now) {
    if (!suspected_ || suspected_->kind != now->kind) suspected_us_ = checked_us_;
    suspected_ = now;
    if (checked_us_ - suspected_us_ < patience_for(now->kind, has_ended)) now.reset();
  } else {
    suspected_.reset();
  }
  follow(blockage_, now, index);
}

}  // namespace lockstep::trace
