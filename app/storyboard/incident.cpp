#include "storyboard/incident.h"

#include <map>
#include <optional>
#include <string>
#include <tuple>

namespace lockstep::storyboard {
namespace {

/// So many marks stay before a cause and after an effect. They cover a grant and its write.
constexpr size_t kContextMarks = 2;

/// For each mark, whether the same has happened to the same client several times since the last fault or harm.
std::vector<bool> repeated_marks(const RunLog& log) {
  constexpr int kRoundsShown = 3;
  std::map<std::tuple<MarkKind, trace::EventKind, std::string, std::string>, int> counts;
  std::vector<bool> repeated;
  for (const Mark& mark : log.marks()) {
    if (mark.kind == MarkKind::kFault || mark.decides()) counts.clear();
    const trace::Event event = log.run().event(mark.event);
    repeated.push_back(++counts[{mark.kind, event.kind, event.lane, event.data.peer}] > kRoundsShown);
  }
  return repeated;
}

}  // namespace

std::vector<trace::Span> repetitions_in(const RunLog& log) {
  constexpr size_t kLongStretchMarks = 40;
  const std::span<const Mark> marks = log.marks();
  const std::vector<bool> repeated = repeated_marks(log);
  std::vector<trace::Span> stretches;
  for (size_t first = 0; first < marks.size(); ++first) {
    size_t end = first;
    while (end < marks.size() && repeated[end]) ++end;
    if (end - first >= kLongStretchMarks) {
      const int64_t last = end == marks.size() ? log.run().size() - 1 : marks[end - kContextMarks - 1].event;
      stretches.push_back({marks[first - 1].event + 1, last});
    }
    first = end;
  }
  return stretches;
}

trace::Span incident_in(const RunLog& log) {
  const std::span<const Mark> marks = log.marks();
  const std::vector<bool> repeated = repeated_marks(log);
  std::optional<size_t> cause;
  size_t effect = 0;
  for (size_t index = 0; index < marks.size(); ++index) {
    if (!marks[index].is_notable() || repeated[index]) continue;
    cause = cause.value_or(index);
    effect = index;
  }
  trace::Span span = {0, log.run().size() - 1};
  if (!cause) {
    const std::vector<trace::Span> stretches = repetitions_in(log);
    if (!stretches.empty()) span.last = stretches.front().first - 1;
    return span;
  }
  if (*cause > kContextMarks) span.first = marks[*cause - kContextMarks - 1].event + 1;
  if (effect + kContextMarks < marks.size()) span.last = marks[effect + kContextMarks].event;
  return span;
}

int64_t end_of_moment(const trace::Trace& run, int64_t position) {
  return position == trace::kNoEvent ? position : run.index_at(run.time_at(position));
}

}  // namespace lockstep::storyboard
