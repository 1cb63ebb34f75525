#include "course/study/progress_import.h"

#include <algorithm>

#include "course/study/lesson_marks.h"

namespace lockstep::course {
namespace {

bool is_half_done(const CheckpointAttempt& attempt) { return !attempt.answers.empty() && !attempt.is_finished(); }

/// True if `later` is the same attempt as `earlier`, possibly with more answers.
bool continues_attempt(const CheckpointAttempt& later, const CheckpointAttempt& earlier) {
  return later.seed == earlier.seed && later.answers.size() >= earlier.answers.size() &&
         std::equal(earlier.answers.begin(), earlier.answers.end(), later.answers.begin());
}

/// nullptr if neither is half done. A finished attempt that gives way still counts for the best score.
const CheckpointAttempt* attempt_to_keep(const CheckpointAttempt& own, const CheckpointAttempt& imported) {
  if (!is_half_done(own) && !is_half_done(imported)) return nullptr;
  if (continues_attempt(own, imported)) return &own;
  if (continues_attempt(imported, own)) return &imported;
  return is_half_done(own) ? &own : &imported;  // Of two, the imported one is still in its file.
}

/// The answers of two computers may pass a lesson together. That must be saved before the lesson gets more questions.
void note_lessons_passed_together(const Progress& own, const Progress& imported, Progress& all) {
  for (auto& [key, progress] : all.lessons) {
    const bool is_in_both = own.lessons.contains(key) && imported.lessons.contains(key);
    if (!is_in_both || !progress.finished || progress.passed) continue;
    if (progress == own.lessons.at(key) || progress == imported.lessons.at(key)) continue;
    const std::optional<Lesson> lesson = lesson_with_key(key);
    progress.passed = lesson && mark_in(progress, keys_of_lesson(*lesson)).completion == Completion::kPassed;
  }
}

}  // namespace

Progress with_imported(const Progress& own, const Progress& imported) {
  Progress all = merged(own, imported);
  note_lessons_passed_together(own, imported, all);
  for (const auto& [chapter, theirs] : imported.checkpoints) {
    const auto ours = own.checkpoints.find(chapter);
    if (ours == own.checkpoints.end()) continue;
    const CheckpointAttempt* kept = attempt_to_keep(ours->second.latest, theirs.latest);
    CheckpointAttempt& latest = all.checkpoints[chapter].latest;
    if (kept == nullptr || *kept == latest) continue;
    const int64_t winning_number = latest.number + 1;  // so that later merges keep it too
    latest = *kept;
    latest.number = winning_number;
  }
  return all;
}

}  // namespace lockstep::course
