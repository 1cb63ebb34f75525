// Positions on a lesson's route, and the runs of its segments.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "course/lesson/lesson.h"
#include "trace/trace.h"

namespace lockstep::course {

struct RoutePosition {
  size_t segment = 0;
  size_t step = 0;  ///< within the segment
};

/// The number of steps in all segments. The comparison is not one of them.
size_t step_count(const Route& route);
/// Counts the steps of all segments from 0.
size_t step_number(const Route& route, RoutePosition position);

/// The scenario of a variant, or the lesson's own.
const scenario::Scenario& scenario_of(const Lesson& lesson, std::optional<size_t> variant);
/// The lesson with the segment's steps as its `beats`, for a Session or an Evidence.
std::shared_ptr<const Lesson> segment_lesson(const Lesson& lesson, size_t segment);

/// The event after which a side of the comparison is shown; nullopt if this run of its segment does not get there.
std::optional<int64_t> compared_event(const Lesson& lesson, const ComparedRun& side, const trace::Trace& run,
                                      bool ended);
/// The pointers in the text's placeholders.
std::vector<std::string> placeholders_in(const Text& text);
/// Replaces each placeholder with its value after `event`.
Text with_values(Text text, const trace::Trace& run, int64_t event);

}  // namespace lockstep::course
