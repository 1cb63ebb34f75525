// The handout's view of a lesson in version 0.2.0, made from course::compile_script().
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "course/lesson/quiz.h"
#include "course/lesson/script.h"
#include "export/handout_content.h"

namespace lockstep::picture {

struct ToldStep {
  size_t segment = 0;
  course::Beat beat;
  int64_t at = trace::kNoEvent;
  std::optional<course::Answer> answer;

  std::optional<size_t> outcome() const {
    return answer && beat.predict ? course::option_for(*beat.predict, answer->value) : std::nullopt;
  }
};

struct Telling {
  std::vector<trace::Trace> runs;
  std::vector<ToldStep> steps;
  std::vector<size_t> questions;
};

inline Telling telling_of(const std::shared_ptr<const course::Lesson>& lesson) {
  const course::Script script = course::compile_script(lesson);
  Telling telling;
  for (const course::ScriptRun& run : script.runs) telling.runs.push_back(run.trace);
  for (const course::ScriptStep& step : script.steps) {
    if (step.beat.predict) telling.questions.push_back(telling.steps.size());
    telling.steps.push_back({step.run, step.beat, step.at, step.answer});
  }
  return telling;
}

inline size_t first_step_for(const Telling& telling, size_t question) {
  if (question == 0) return 0;
  size_t step = telling.questions[question - 1];
  const size_t previous = telling.steps[step].segment;
  if (previous == telling.steps[telling.questions[question]].segment) return step + 1;
  while (telling.steps[step].segment == previous) ++step;
  return step;
}

}  // namespace lockstep::picture
