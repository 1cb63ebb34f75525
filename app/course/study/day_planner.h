// Fills one day of a study plan.
#pragma once

#include <cstdint>
#include <vector>

#include "course/study/due_lessons.h"
#include "course/study/study_plan.h"

namespace lockstep::course {

inline constexpr int32_t kNewCardMinutes = 2;
inline constexpr int32_t kRepeatedCardMinutes = 1;

/// The lessons that the days from `day` on have time for, in their order.
Stops planned_lessons(Day day, const Course& course, const Progress& progress, const std::vector<Topic>& topics,
                      const InterviewValue& value);

/// Its entries follow from the progress at its start. Those that are finished in `progress` are marked as done.
StudyDay plan_day(Day day, const Course& course, const Progress& progress, const std::vector<Topic>& topics,
                  const InterviewValue& value);

}  // namespace lockstep::course
