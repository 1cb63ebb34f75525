// The plan up to an interview, within the candidate's minutes per day.
//
// It opens with the lessons for the most asked questions of the candidate's focus. Then come the lessons behind misses and
// those that are asked about most, each before its cards, and two mock interviews.
// Everything else fills the remaining time. The plan is not stored: each
// day's entries follow from the progress at its start, so the plan adapts to misses and to missed days.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/study/path.h"
#include "course/study/walkthroughs.h"

namespace lockstep::course {

inline constexpr std::array<int32_t, 6> kDailyMinutesChoices = {20, 30, 45, 60, 90, 120};
inline constexpr int32_t kDefaultDailyMinutes = 60;
inline constexpr int32_t kMockInterviewMinutes = 20;
inline constexpr int32_t kPlannedMockInterviews = 2;

/// A section of a chapter that interviews ask about, and that no lesson has.
struct PlannedReading {
  std::string_view id;
  std::string_view chapter;
  std::string_view heading;  ///< in English
  std::string_view lesson;   ///< that comes before it
  int32_t minutes = 0;
};
inline constexpr std::array<PlannedReading, 4> kPlannedReadings = {
    {{"redisson", "08-curator-and-redis", "What Redisson adds", "L27", 2},
     {"redisson-source", "08-curator-and-redis", "Inside RedissonLock", "L27", 3},
     {"comparison", "08-curator-and-redis", "Choosing between them", "L27", 2},
     {"curator-source", "08-curator-and-redis", "Inside InterProcessMutex", "L26", 3}}};

struct PlanEntry {
  enum class Kind : uint8_t { kLesson, kCards, kReview, kMockInterview, kReading, kRevisionSheet };

  Kind kind = Kind::kLesson;
  std::string id = {};  ///< of a lesson, code review or reading; of the sheet, its key in Progress::checked_off
  int32_t minutes = 0;
  bool again = false;                   ///< a lesson that returns, after a miss or with skipped questions
  std::vector<std::string> cards = {};  ///< ids; the new ones are last
  int32_t new_cards = 0;
  bool done = false;

  bool operator==(const PlanEntry&) const = default;
};

/// What is still to do of an entry that was planned for `day`.
int32_t minutes_left(const PlanEntry& entry, Day day, const Progress& progress);

struct StudyDay {
  Day day = 0;
  std::vector<PlanEntry> entries;

  int32_t minutes() const;
};

/// What the days do not have room for.
struct Unplanned {
  std::vector<std::string> lessons = {};  ///< ids
  int32_t cards = 0;
  int32_t reviews = 0;
  int32_t mock_interviews = 0;

  bool empty() const { return lessons.empty() && cards + reviews + mock_interviews == 0; }
};

struct StudyPlan {
  std::vector<StudyDay> days = {};  ///< from today to the day before the interview, but at most kPlanDaysMax
  bool goes_on = false;             ///< more days follow, so `unplanned` is not known
  Unplanned unplanned = {};
  int32_t enough_minutes = 0;  ///< the smallest of kDailyMinutesChoices at which `unplanned` would fit; 0: none
};

int32_t daily_minutes(const Progress& progress);
/// How many of the planned ones are still to do. One that the candidate takes unprompted counts too.
int32_t mock_interviews_left(const Progress& progress);
/// True if an interview is ahead.
bool has_study_plan(Day day, const Progress& progress);

/// nullptr if there is none with this id.
const PlannedReading* find_reading(const std::string& id);
/// The index of its heading among the chapter's blocks.
std::optional<size_t> block_of(const PlannedReading& reading, const Chapter& chapter);
/// The key in Progress::checked_off of the sheet for the interview that is set.
std::string revision_sheet_id(const Progress& progress);
/// On the day of the interview: a few weak or frequent cards that have not been answered today. Otherwise empty.
std::vector<std::string> interview_day_cards(Day today, const Progress& progress, const std::vector<Topic>& topics);

// These require has_study_plan().
StudyPlan study_plan(Day today, const Course& course, const Progress& progress, const std::vector<Topic>& topics);
std::vector<PlanEntry> entries_of(Day today, const Course& course, const Progress& progress,
                                  const std::vector<Topic>& topics);
/// The planned cards that have not been answered today.
DayCards planned_cards(Day today, const Course& course, const Progress& progress, const std::vector<Topic>& topics);
/// The same, for a caller that has today's entries.
DayCards planned_cards(const StudyDay& today, const Progress& progress, const std::vector<Topic>& topics);
/// Today's next lesson or cards, or else a lesson of a later day. kNothing if no core lesson is left.
Next next_in_plan(Day today, const Course& course, const Progress& progress, const std::vector<Topic>& topics);
/// The same, for a caller that has today's entries.
Next next_in_plan(const StudyDay& today, const Course& course, const Progress& progress,
                  const std::vector<Topic>& topics);

}  // namespace lockstep::course
