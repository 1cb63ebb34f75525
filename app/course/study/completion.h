// How far a learner has got with a lesson. Derived from saved progress, never stored.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "course/lesson/lesson.h"
#include "course/study/progress.h"

namespace lockstep::course {

enum class Completion : uint8_t {
  kNew,
  kStarted,
  kViewed,  ///< reached the last step
  kPassed,  ///< also answered every prediction of the base run correctly, in any attempt
};

/// Indexes of the steps at which the base run asks for a prediction.
std::vector<int32_t> prediction_steps(const Lesson& lesson);
/// In LessonProgress::predictions, the key of the question at a step of the route.
inline int32_t route_question_key(size_t step_number) {
  constexpr int32_t kFirstKey = 1000;  // above every index of Lesson::beats
  return kFirstKey + static_cast<int32_t>(step_number);
}
/// The keys of the route's questions.
std::vector<int32_t> route_questions(const Lesson& lesson);
size_t correct_predictions(const LessonProgress& progress, const std::vector<int32_t>& steps);
Completion completion_of(const Progress& progress, const std::string& lesson, const std::vector<int32_t>& steps);
/// A lesson with a route is passed by answering either the route's questions or those of the base run.
Completion completion_of(const Progress& progress, const std::string& lesson, const std::vector<int32_t>& steps,
                         const std::vector<int32_t>& on_route);

}  // namespace lockstep::course
