// Converts between saved progress, which names steps and questions by id, and positions in the lesson as it is today.
// A built-in lesson's progress also keeps the positions of version 0.2.0, which that version and its scripts read.
#pragma once

#include <cstddef>

#include "course/lesson/released_course.h"
#include "course/study/completion.h"

namespace lockstep::course {

/// What is needed of a lesson to read its progress.
struct LessonKeys {
  Positions current = {};
  const Positions* released = nullptr;
  bool has_ids = false;
};
LessonKeys keys_of_lesson(const Lesson& lesson);
/// How many steps of the lesson's script have been studied. `current` is a result of in_current_positions().
int32_t studied_steps(const LessonProgress& current, const Positions& positions);

/// With `parts`, `route_steps`, `predictions` and `place` as positions in `keys.current`.
LessonProgress in_current_positions(const LessonProgress& saved, const LessonKeys& keys);
/// The inverse: `saved` with what `current` adds to it.
LessonProgress for_saving(const LessonProgress& current, const LessonProgress& saved, const LessonKeys& keys);

/// A lesson that was left at its last step opens at the first skipped question, or else at its start. The exception is
/// a place that was saved without a step id: it may have become the last step only when the lesson was rewritten.
bool stays_at_last_step(const LessonProgress& progress, bool has_ids);
/// The step at which the lesson opens again, as its counter numbers it. 0 if it is not in progress, was left in a
/// variant, or `keys` are not loaded yet.
int32_t step_to_continue(const Progress& progress, const std::string& lesson, const LessonKeys& keys);

struct LessonMark {
  Completion completion = Completion::kStarted;
  size_t right = 0;
  size_t questions = 0;
};
LessonMark mark_in(const LessonProgress& saved, const LessonKeys& keys);

}  // namespace lockstep::course
