#include "course/study/completion.h"

#include <algorithm>

namespace lockstep::course {

std::vector<int32_t> prediction_steps(const Lesson& lesson) {
  std::vector<int32_t> steps;
  for (size_t i = 0; i < lesson.beats.size(); ++i) {
    if (lesson.beats[i].predict && is_told(lesson, lesson.beats[i], {})) steps.push_back(static_cast<int32_t>(i));
  }
  return steps;
}

std::vector<int32_t> route_questions(const Lesson& lesson) {
  std::vector<int32_t> keys;
  size_t number = 0;
  for (const Segment& segment : lesson.route.segments) {
    for (const Beat& step : segment.steps) {
      if (step.predict) keys.push_back(route_question_key(number));
      ++number;
    }
  }
  return keys;
}

size_t correct_predictions(const LessonProgress& progress, const std::vector<int32_t>& steps) {
  return static_cast<size_t>(std::count_if(steps.begin(), steps.end(), [&](int32_t step) {
    const auto answer = progress.predictions.find(step);
    return answer != progress.predictions.end() && answer->second;
  }));
}

Completion completion_of(const Progress& progress, const std::string& lesson, const std::vector<int32_t>& steps) {
  const auto found = progress.lessons.find(lesson);
  if (found == progress.lessons.end()) return Completion::kNew;
  if (!found->second.finished) return Completion::kStarted;
  return correct_predictions(found->second, steps) == steps.size() ? Completion::kPassed : Completion::kViewed;
}

Completion completion_of(const Progress& progress, const std::string& lesson, const std::vector<int32_t>& steps,
                         const std::vector<int32_t>& on_route) {
  const Completion plain = completion_of(progress, lesson, steps);
  return on_route.empty() ? plain : std::max(plain, completion_of(progress, lesson, on_route));
}

}  // namespace lockstep::course
