#include "trace/summary/harms.h"

#include "trace/summary/summarizer.h"

namespace lockstep::trace {

HarmFinder::HarmFinder(const Trace& run) : run_(run), summarizer_(std::make_shared<Summarizer>(run)) {}

void HarmFinder::read(int64_t index) {
  constexpr TimeUs kCheckEveryUs = 250 * kMillisecond;
  const EventKind kind = run_.kind_at(index);
  const bool may_unblock = kind == EventKind::kIntervened || kind == EventKind::kAcquired;
  if (!may_unblock && run_.ends_moment(index - 1) && run_.time_at(index) - checked_us_ >= kCheckEveryUs)
    check_blockage(index, false);
  summarizer_->read_event(index);
  if (may_unblock && blockage_ && !blockage_in(run_, summarizer_->now())) check_blockage(index, false);

  for (const auto& [path, lock] : summarizer_->locks_) {
    const Overlap* holders = lock.believers.open_overlap();
    const Overlap* overlap = holders != nullptr ? holders : lock.workers.open_overlap();
    std::optional<Harm> now;
    if (overlap != nullptr) {
      now = Harm{holders != nullptr ? HarmKind::kTwoHolders : HarmKind::kTwoWorkers,
                 {overlap->clients.begin(), overlap->clients.end()}};
    }
    follow(overlaps_[path], now, index);
  }
  for (const Starvation& one : summarizer_->incidents_.found().starvations) {
    if (one.event == index) follow(starving_[one.client], Harm{HarmKind::kStarved, {one.client}}, index);
    if (one.ends_at == index) follow(starving_[one.client], std::nullopt, index);
  }
  const std::vector<ForeignDelete>& deletes = summarizer_->incidents_.found().foreign_deletes;
  if (!deletes.empty() && deletes.back().deletion.index == index)
    harms_.push_back(
        {HarmKind::kForeignDelete, {deletes.back().deletion.data.peer}, deletes.back().owner, 0, index, index + 1});
  if (kind == EventKind::kWriteAccepted || kind == EventKind::kWriteRefused || kind == EventKind::kTaskChanged)
    read_write(run_.event(index));
  if (kind != EventKind::kEnded) return;
  const EventData ending = run_.event(index).data;
  if (ending.peer.empty()) return;
  finish();
  harms_.push_back({HarmKind::kGraded, {ending.peer}, ending.error, 0, index});
}

void HarmFinder::finish() {
  if (!run_.empty()) check_blockage(run_.size() - 1, true);
}

void HarmFinder::follow(std::optional<size_t>& open, const std::optional<Harm>& now, int64_t index) {
  if (open && now && harms_[*open].kind == now->kind) return;
  if (open) harms_[*open].ends_at = index;
  open.reset();
  if (!now) return;
  open = harms_.size();
  harms_.emplace_back(*now).event = index;
}

void HarmFinder::read_write(const Event& event) {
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
  } else if (data.stale || data.what.ends_with(kAgain)) {
    add(data.what.ends_with(kAgain) ? HarmKind::kRepeatedWrite : HarmKind::kStaleWrite);
  }
}

/// What a session's expiry or an election could still clear counts only after the time for that has passed.
void HarmFinder::check_blockage(int64_t index, bool has_ended) {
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
    const scenario::Scenario& played = run_.header().scenario;
    TimeUs patience_us =
        now->kind >= HarmKind::kAbandoned ? played.clients.front().session_timeout_us + played.tick_us : kSecond;
    if (has_ended && now->kind < HarmKind::kHungHolder) patience_us = 0;
    if (checked_us_ - suspected_us_ < patience_us) now.reset();
  } else {
    suspected_.reset();
  }
  follow(blockage_, now, index);
}

}  // namespace lockstep::trace
