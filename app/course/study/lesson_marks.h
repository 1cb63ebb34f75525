// What saved progress, which names steps and questions by id, means for the lesson as it is today.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "course/lesson/lesson.h"
#include "course/study/completion.h"
#include "course/study/progress.h"

namespace lockstep::course {

/// What is needed of a lesson to read its progress.
struct LessonKeys {
  std::vector<std::string> steps = {};       ///< the ids of its script
  std::vector<std::string> questions = {};   ///< by step; empty for one that asks nothing
  std::set<std::string> all_questions = {};  ///< including those outside the script
  bool has_segments = false;

  bool operator==(const LessonKeys&) const = default;
};
LessonKeys keys_of_lesson(const Lesson& lesson);

/// The built-in lesson or the user's lesson that has this progress_key(); nullopt if there is none.
std::optional<Lesson> lesson_with_key(const std::string& key);

/// How many steps of the script count as studied. That includes steps that were inserted before a studied one.
size_t studied_steps(const LessonProgress& progress, const LessonKeys& keys);

/// If so, an unfinished lesson that was left at its last step opens at the first skipped question.
bool has_studied_last_step(const LessonProgress& progress, const LessonKeys& keys);

/// The step at which the lesson opens again, as its counter numbers it. 0 if it is not in progress, was left outside
/// its script, or `keys` are not loaded yet.
int32_t step_to_continue(const Progress& progress, const std::string& lesson, const LessonKeys& keys);

struct LessonMark {
  Completion completion = Completion::kStarted;
  size_t right = 0;
  size_t questions = 0;
};
/// Removing a question that was answered wrongly does not pass the lesson, until the learner returns to it.
LessonMark mark_in(const LessonProgress& progress, const LessonKeys& keys);

/// Sets `passed` if the lesson is finished and every question of its script was answered correctly.
void note_if_passed(LessonProgress& progress, const LessonKeys& keys);

}  // namespace lockstep::course
