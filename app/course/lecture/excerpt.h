// Cuts a range of steps out of a lesson, as a lesson of its own.
#pragma once

#include <cstddef>
#include <string>

#include "base/place.h"
#include "base/problem.h"
#include "course/lesson/lesson.h"
#include "course/lesson/script.h"

namespace lockstep::lecture {

/// The id of the step that shows the situation before a range that starts in the middle of a run.
inline constexpr const char* kSituationId = "situation-so-far";

/// Indexes into slide_ids(). Both ends are included.
struct StepRange {
  size_t first = 0;
  size_t last = 0;

  bool contains(size_t step) const { return step >= first && step <= last; }
  bool operator==(const StepRange&) const = default;
};

/// The range between two ids. An empty id means that end of the lesson. `place` is that of the plan's part.
scenario::Result<StepRange> range_between(const course::Lesson& lesson, const std::string& first,
                                          const std::string& last, const scenario::Place& place);

/// The range without its comparison, unless it has steps of both compared runs.
StepRange presentable_range(const course::Lesson& lesson, StepRange range);
/// Extends the range to the step whose picture shows the answer to its last question. `script` is the whole lesson's.
StepRange range_with_answers(const course::Script& script, StepRange range);

/// Its steps stop at the same events as in `whole`. It has the summary only if the range reaches the lesson's end.
/// `address` becomes its file. Requires a range from range_between().
course::Lesson excerpt_of(const course::Lesson& whole, StepRange range, const std::string& address);

}  // namespace lockstep::lecture
