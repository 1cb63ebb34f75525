#include "trace/damage.h"

#include <algorithm>
#include <mutex>

#include "trace/summary/judge.h"

namespace lockstep::trace {

/// The judge of one trace, which has read as many of its events as have been asked about.
class KeptJudge {
 public:
  explicit KeptJudge(const Trace& run) : judge_(run) {}

  /// The first damage among the events from `first` to `last`.
  static std::optional<Harm> first_damage(const Trace& run, int64_t first, int64_t last) {
    static std::mutex mutex;  // Several threads may read one trace.
    const std::scoped_lock lock(mutex);
    if (!run.judge_.kept) run.judge_.kept = std::make_shared<KeptJudge>(run);
    KeptJudge& kept = *run.judge_.kept;
    for (; kept.events_ <= std::min(last, run.size() - 1); ++kept.events_) kept.judge_.read_data_only(kept.events_);

    const std::vector<Harm>& harms = kept.judge_.harms();
    auto harm = std::partition_point(harms.begin(), harms.end(), [&](const Harm& one) { return one.event < first; });
    for (; harm != harms.end() && harm->event <= last; ++harm) {
      const EventKind kind = run.kind_at(harm->event);
      const bool changes_data = kind == EventKind::kWriteAccepted || kind == EventKind::kCommitted;
      if (changes_data && invariant_of(harm->kind) == Invariant::kData) return *harm;
    }
    return std::nullopt;
  }

 private:
  Judge judge_;
  int64_t events_ = 0;
};

std::optional<Harm> damage_at(const Trace& run, int64_t event) { return KeptJudge::first_damage(run, event, event); }

std::optional<Harm> damage_by(const Trace& run, const LedgerRow& write) {
  if (!write.accepted) return std::nullopt;
  for (int64_t index = run.index_at(write.time_us); index >= 0 && run.time_at(index) == write.time_us; --index) {
    if (run.kind_at(index) != EventKind::kWriteAccepted) continue;
    const EventData data = run.event(index).data;
    const bool is_alike = data.stale == write.stale && data.what.ends_with(kAgain) == write.repeated;
    if (data.peer == write.client && data.value == write.value && is_alike) return damage_at(run, index);
  }
  return std::nullopt;
}

bool is_damaged(const Trace& run, int64_t position) { return KeptJudge::first_damage(run, 0, position).has_value(); }

}  // namespace lockstep::trace
