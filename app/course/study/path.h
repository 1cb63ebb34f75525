// The way through the course: what comes next, and what to do until an interview.
//
// Next is the lesson that one is in the middle of; else the day's cards; else the first unfinished lesson behind the one
// finished last, or the first at all. The course has every lesson behind what it builds on; whoever begins with L18 goes on
// from there, and comes to the beginnings later. Optional lessons come after all core lessons.
//
// Before an interview there may be no time for all lessons. Then those come that most of the questions lead to, each behind
// what it builds on.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "course/catalog/chapter.h"
#include "course/study/practice.h"

namespace lockstep::course {

/// What a lesson is for the way: the course is a list of them, in its order.
struct Stop {
  std::string id;
  std::vector<std::string> builds_on;  ///< ids of earlier lessons
  bool optional = false;
  int32_t minutes = 0;
  std::string chapter = {};  ///< id
};

struct Course {
  std::vector<Stop> lessons;
  std::vector<std::string> challenges;  ///< ids
  std::vector<Stop> reviews = {};
};

/// Sorts lessons and challenges as the chapters list them. Those in no chapter come last.
Course in_chapter_order(Course course, const std::vector<Chapter>& chapters);

/// Notes each lesson's chapter, and whether that lists it as optional.
Course with_optional_lessons(Course course, const std::vector<Chapter>& chapters);

/// True if the learner has got past the lesson's first step or answered a question.
bool is_started(const Progress& progress, const std::string& lesson);
/// The change to merge into the progress to make this the lesson that was studied last.
Progress make_current(const Progress& progress, const std::string& lesson);

inline constexpr int32_t kLessonsADay = 4;

/// Unfinished lessons in the order in which to take them on `day` and after it; before an interview only so many as fit.
std::vector<std::string> lessons_ahead(Day day, const Course& course, const Progress& progress,
                                       const std::vector<Topic>& topics);

struct Next {
  enum class Kind : uint8_t { kLesson, kCards, kChallenge, kNothing };
  Kind kind = Kind::kNothing;
  std::string id = {};  ///< of the lesson or challenge
  int32_t cards = 0;    ///< to be asked today
};

struct StudyDay;

Next next_for(Day day, const Course& course, const Progress& progress, const std::vector<Topic>& topics);
/// The same, for a caller that has today's entries. There are none without a study plan.
Next next_for(const StudyDay& today, const Course& course, const Progress& progress, const std::vector<Topic>& topics);

/// What comes next for a learner at the end of `lesson`, whether or not it counts as finished.
Next next_after(const std::string& lesson, Day day, const Course& course, const Progress& progress,
                const std::vector<Topic>& topics);

/// Planning takes time for each day, and an interview may be centuries away if the clock is wrong.
inline constexpr int32_t kPlanDaysMax = 90;

}  // namespace lockstep::course
