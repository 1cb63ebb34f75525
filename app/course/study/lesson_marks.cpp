#include "course/study/lesson_marks.h"

#include <algorithm>

#include "course/authoring/own_lessons.h"
#include "course/catalog/ids.h"
#include "course/lesson/places.h"
#include "course/lesson/reading.h"
#include "course/study/path.h"

namespace lockstep::course {
namespace {

/// The index in the script of the learner's place; nullopt if there is none, or it is in another run.
std::optional<size_t> place_in_script(const LessonProgress& progress, const LessonKeys& keys) {
  const StepMark& mark = progress.place.step;
  const bool in_script = mark.in_script || (mark.variant.empty() && !keys.has_segments);
  if (mark.id.empty() || !in_script || keys.steps.empty()) return std::nullopt;
  return nearest_to_mark(keys.steps, mark);
}

LessonMark score_in_script(const LessonProgress& progress, const LessonKeys& keys) {
  LessonMark mark;
  for (const std::string& question : keys.questions) {
    if (question.empty()) continue;
    ++mark.questions;
    const auto answer = progress.answers.find(question);
    if (answer != progress.answers.end() && answer->second) ++mark.right;
  }
  return mark;
}

}  // namespace

LessonKeys keys_of_lesson(const Lesson& lesson) {
  LessonKeys keys = {.has_segments = !lesson.route.segments.empty()};
  for (const StepPlace& place : script_steps(lesson)) {
    const Beat& step = step_at(lesson, place);
    keys.steps.push_back(step.id);
    keys.questions.push_back(step.predict ? step.predict->id : "");
    if (step.predict) keys.all_questions.insert(step.predict->id);
  }
  for (const Beat& step : lesson.beats) {
    if (step.predict) keys.all_questions.insert(step.predict->id);
  }
  return keys;
}

std::optional<Lesson> lesson_with_key(const std::string& key) {
  const std::string built_in = built_in_file(key);
  for (const std::string& file : built_in.empty() ? own_lessons() : std::vector{built_in}) {
    const scenario::Result<Lesson> lesson = load_lesson(file);
    if (lesson && progress_key(lesson.value().id, file) == key) return lesson.value();
  }
  return std::nullopt;
}

size_t studied_steps(const LessonProgress& progress, const LessonKeys& keys) {
  size_t count = keys.steps.size();
  while (count > 0 && !progress.studied.contains(keys.steps[count - 1])) --count;
  const size_t place = place_in_script(progress, keys).value_or(0);
  return place > 0 ? std::max(count, place + 1) : count;
}

bool has_studied_last_step(const LessonProgress& progress, const LessonKeys& keys) {
  return !keys.steps.empty() && progress.studied.contains(keys.steps.back());
}

int32_t step_to_continue(const Progress& progress, const std::string& lesson, const LessonKeys& keys) {
  if (!is_started(progress, lesson) || is_finished(progress, lesson) || keys.steps.empty()) return 0;
  const LessonProgress& saved = progress.lessons.at(lesson);
  if (saved.place.step.id.empty()) return 1;
  const std::optional<size_t> place = place_in_script(saved, keys);
  if (!place) return 0;
  if (*place + 1 == keys.steps.size() && has_studied_last_step(saved, keys)) {
    for (size_t step = 0; step < keys.questions.size(); ++step) {
      const std::string& question = keys.questions[step];
      if (!question.empty() && !saved.answers.contains(question)) return static_cast<int32_t>(step + 1);
    }
  }
  return static_cast<int32_t>(*place + 1);
}

LessonMark mark_in(const LessonProgress& progress, const LessonKeys& keys) {
  LessonMark mark = score_in_script(progress, keys);
  if (!progress.finished) return mark;
  const auto is_wrong_and_removed = [&](const auto& answer) {
    return !answer.second && !keys.all_questions.contains(answer.first);
  };
  const bool is_all_right = !keys.steps.empty() && mark.right == mark.questions &&
                            std::none_of(progress.answers.begin(), progress.answers.end(), is_wrong_and_removed);
  mark.completion = progress.passed || is_all_right ? Completion::kPassed : Completion::kViewed;
  return mark;
}

void note_if_passed(LessonProgress& progress, const LessonKeys& keys) {
  const LessonMark score = score_in_script(progress, keys);
  if (progress.finished && score.right == score.questions) progress.passed = true;
}

}  // namespace lockstep::course
