#include "gui/sandbox/free_play/parting.h"

#include <algorithm>
#include <span>
#include <string>
#include <tuple>

#include "scenario/actions.h"
#include "trace/faults.h"

namespace lockstep::free_play {
namespace {

using storyboard::Mark;
using storyboard::MarkKind;
using storyboard::RunLog;

/// What has happened to whom. Times and values are left out, because nearly every setting shifts them.
auto gist_of(const RunLog& log, const Mark& mark) {
  const trace::Event event = log.run().event(mark.event);
  const bool is_harm = mark.kind == MarkKind::kHarm;
  return std::tuple(mark.kind, event.kind, event.lane, event.data.peer,
                    is_harm ? std::optional(log.harms()[mark.harm].kind) : std::nullopt);
}

/// Not the end of a fault, and not a client that joins.
bool begins_fault(const RunLog& log, const Mark& mark) {
  if (mark.kind != MarkKind::kFault) return false;
  const std::optional<scenario::Intervention> fault = trace::fault_of(log.run().event(mark.event));
  return fault && !scenario::is_reverse(fault->action) && fault->action != scenario::Action::kAddClient;
}

/// From the beginning of this fault on, counted from 1; empty if the run has no such fault.
std::span<const Mark> marks_from_fault(const RunLog& log, size_t number) {
  const std::span<const Mark> marks = log.marks();
  size_t faults = 0;
  for (size_t index = 0; index < marks.size(); ++index) {
    if (!begins_fault(log, marks[index])) continue;
    if (++faults == number) return marks.subspan(index);
  }
  return {};
}

size_t faults_up_to(const RunLog& log, int64_t position) {
  const std::span<const Mark> marks = log.marks(position);
  return static_cast<size_t>(
      std::count_if(marks.begin(), marks.end(), [&](const Mark& mark) { return begins_fault(log, mark); }));
}

}  // namespace

std::optional<Parting> parting_of(const RunLog& before, const RunLog& after) {
  constexpr TimeUs kBeforeFaultUs = kSecond / 2;
  constexpr TimeUs kBeforeOutcomeUs = 2 * kSecond;
  const RunLog& decided = before.outcome() != trace::kNoEvent ? before : after;
  const size_t fault = faults_up_to(decided, decided.outcome() == trace::kNoEvent ? INT64_MAX : decided.outcome());
  const std::span<const Mark> old_marks = marks_from_fault(before, fault);
  const std::span<const Mark> marks = marks_from_fault(after, fault);
  const auto start_before = [&](int64_t event, TimeUs lead_us) {
    return std::max<TimeUs>(0, after.run().time_at(event) - lead_us);
  };
  if (marks.empty()) {
    if (after.outcome() == trace::kNoEvent) return std::nullopt;
    return Parting{start_before(after.outcome(), kBeforeOutcomeUs), after.outcome()};
  }
  const auto is_same = [&](const Mark& one, const Mark& old) { return gist_of(after, one) == gist_of(before, old); };
  const auto [parts, old_parts] =
      std::mismatch(marks.begin(), marks.end(), old_marks.begin(), old_marks.end(), is_same);
  int64_t event = std::max(after.outcome(), marks.front().event);
  if (parts != marks.end() && old_parts != old_marks.end()) event = parts->event;
  return Parting{start_before(marks.front().event, kBeforeFaultUs), event};
}

}  // namespace lockstep::free_play
