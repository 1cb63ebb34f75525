// Chooses the lessons of a study plan, and puts them in order.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "course/study/interview_value.h"
#include "course/study/path.h"

namespace lockstep::course {

using Stops = std::vector<const Stop*>;

/// A core lesson of a mastered chapter need not be studied.
bool is_tested_out(const Stop& lesson, const Progress& progress);
/// The lesson with which a plan starts.
bool is_first_lesson(const Progress& progress, const std::string& lesson);

/// The lessons that are still to be studied or to be repeated, and how much each is needed. It refers to `course`.
class DueLessons {
 public:
  DueLessons(const Course& course, const Progress& progress, const std::vector<Topic>& topics,
             const InterviewValue& value);

  const Stops& by_need() const { return by_need_; }
  /// Those that fit into `days` with `minutes` each, in the order in which they are studied. The first lesson is there
  /// even if it does not fit.
  Stops planned(int32_t days, int32_t minutes) const;

 private:
  struct Need {
    bool is_first = false;
    bool is_missed = false;
    bool is_opening = false;
    int32_t lists = 0;

    bool is_urgent() const { return is_missed || is_opening; }
    bool is_important() const { return is_urgent() || lists >= kFrequentLists; }
    std::tuple<bool, bool, bool, int32_t> rank() const { return {is_first, is_missed, is_opening, lists}; }
  };

  /// `planned`, and then the lesson. With `prepares`, the due lessons that it builds on come before it, unless it is
  /// too urgent to wait for them.
  Stops appended(Stops planned, const Stop& wanted, bool prepares) const;
  /// Whether the days have no room for the important lessons together with those that they build on.
  bool is_short_plan(int32_t days, int32_t minutes) const;

  std::map<const Stop*, Need> needs_;
  Stops in_course_order_;
  Stops by_need_;
};

}  // namespace lockstep::course
