// What a candidate has done on a day of the study plan.
#pragma once

#include <string>
#include <vector>

#include "course/study/study_plan.h"

namespace lockstep::course {

/// Without what was done on that day, so that its entries stay the same all day.
Progress at_start_of(Day day, Progress progress);

bool is_answered_on(Day day, const Progress& progress, const std::string& card);
std::vector<std::string> open_cards_of(const PlanEntry& entry, Day day, const Progress& progress);
/// Sets each entry's `done`. `morning` is at_start_of() the day.
void mark_finished_entries(StudyDay& plan, const Progress& morning, const Progress& progress);

/// What to merge into `progress` before the date, the minutes or the focus change. The work that is finished of `today`
/// then stays in that day's entries, and only the remaining time is planned again.
Progress keep_finished_work(const StudyDay& today, const Progress& progress);
/// The ids of the entries or cards that keep_finished_work() has noted.
std::vector<std::string> finished_work(Day day, const Progress& progress, PlanEntry::Kind kind);

}  // namespace lockstep::course
