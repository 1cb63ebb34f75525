#include "trace/summary/judge.h"

#include "trace/summary/data_check.h"
#include "trace/summary/exclusion_check.h"
#include "trace/summary/progress_check.h"
#include "trace/summary/summarizer.h"

namespace lockstep::trace {

/// The checks refer to the members before them, so this never moves.
struct Judge::Checks {
  explicit Checks(const Trace& trace)
      : run(trace),
        summarizer(trace),
        plans(trace.header().scenario),
        exclusion(input()),
        data(input()),
        progress(input()) {}

  CheckInput input() { return {run, summarizer, plans, harms, risks}; }

  /// Looking at every client costs time in proportion to their number, so a large run is looked at less often.
  bool can_afford_look() const {
    constexpr int64_t kClientsPerEvent = 8;
    constexpr int64_t kClassSize = 100;  // Beyond it, each further client needs one more event.
    const int64_t events = last_read - looked_after + 1;
    const int64_t clients = std::ssize(summarizer.now().clients);
    return events * kClientsPerEvent >= clients && events >= clients - kClassSize;
  }

  /// Judges the snapshot after the last event, as it stands at `now_us`. Findings are dated at event `index`.
  void look(Look kind, TimeUs now_us, int64_t index) {
    const Truth truth = truth_of(summarizer.now(), run.lock_path());
    exclusion.look(truth, index);
    progress.look(truth, kind, now_us, index);
    looked_after = last_read;
    if (kind != Look::kWithinMoment) looked_us = now_us;
  }

  bool applies(Invariant invariant) const {
    if (invariant == Invariant::kExclusion) return exclusion.applies();
    return invariant == Invariant::kData ? data.applies() : progress.applies();
  }

  bool is_look_due(TimeUs now_us) const {
    constexpr TimeUs kLookEveryUs = 250 * kMillisecond;
    return now_us - looked_us >= kLookEveryUs;
  }

  const Trace& run;
  Summarizer summarizer;
  ClientPlans plans;
  Findings harms;
  Findings risks;
  ExclusionCheck exclusion;
  DataCheck data;
  ProgressCheck progress;
  int64_t last_read = kNoEvent;
  int64_t looked_after = kNoEvent;
  TimeUs looked_us = 0;
  int64_t finished_after = kNoEvent;
};

Judge::Judge(const Trace& run) : checks_(std::make_unique<Checks>(run)) {}
Judge::Judge(Judge&& other) noexcept = default;
Judge& Judge::operator=(Judge&& other) noexcept = default;
Judge::~Judge() = default;

void Judge::read(int64_t index) {
  Checks& checks = *checks_;
  const Trace& run = checks.run;
  const EventKind kind = run.kind_at(index);
  const TimeUs now_us = run.time_at(index);
  const bool is_fault = kind == EventKind::kIntervened;
  if (run.ends_moment(index - 1) && checks.is_look_due(now_us) && checks.can_afford_look())
    checks.look(is_fault ? Look::kWithinMoment : Look::kBetweenMoments, now_us, index);

  checks.summarizer.read_event(index);
  checks.last_read = index;
  checks.exclusion.read(index);
  checks.data.read(index);
  const bool has_advanced = checks.progress.read(index);
  // A light changes with the event that the picture shows.
  if (is_fault || ((has_advanced || is_mark(kind)) && checks.can_afford_look()))
    checks.look(Look::kWithinMoment, now_us, index);

  if (kind != EventKind::kEnded) return;
  const EventData ending = run.event(index).data;
  if (ending.peer.empty()) return;
  finish();
  checks.harms.add({.kind = HarmKind::kGraded, .clients = {ending.peer}, .other = ending.error}, index);
}

void Judge::read_data_only(int64_t index) {
  checks_->summarizer.read_event(index);
  checks_->last_read = index;
  checks_->data.read(index);
}

void Judge::wait_until(TimeUs now_us) {
  Checks& checks = *checks_;
  if (checks.last_read != kNoEvent && checks.is_look_due(now_us))
    checks.look(Look::kBetweenMoments, now_us, checks.last_read);
}

void Judge::finish() {
  Checks& checks = *checks_;
  if (std::exchange(checks.finished_after, checks.last_read) == checks.last_read) return;
  checks.look(Look::kAtEnd, std::max(checks.looked_us, checks.summarizer.now().time_us), checks.last_read);
}

const std::vector<Harm>& Judge::harms() const { return checks_->harms.all(); }

const std::vector<Harm>& Judge::risks() const { return checks_->risks.all(); }

Standing Judge::standing(Invariant invariant, int64_t position) const {
  const Checks& checks = *checks_;
  if (checks.harms.at(invariant, position) != nullptr) return Standing::kViolated;
  if (!checks.applies(invariant)) return Standing::kUnchecked;
  return checks.risks.at(invariant, position) != nullptr ? Standing::kAtRisk : Standing::kHolds;
}

const Harm* Judge::finding(Invariant invariant, int64_t position) const {
  if (const Harm* harm = checks_->harms.at(invariant, position)) return harm;
  return checks_->applies(invariant) ? checks_->risks.at(invariant, position) : nullptr;
}

bool Judge::has_victim(int64_t position) const { return checks_->progress.has_victim(position); }

TimeUs Judge::last_advance_of(const std::string& client) const { return checks_->progress.last_advance_of(client); }

Summary Judge::take_summary() { return checks_->summarizer.take_summary(); }

Judge judge(const Trace& run) {
  Judge judged(run);
  for (int64_t index = 0; index < run.size(); ++index) judged.read(index);
  judged.finish();
  return judged;
}

}  // namespace lockstep::trace
