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
/// A plan has these however short it is: the first lesson of its focus, and the GC pause.
bool is_required_lesson(const Progress& progress, const std::string& lesson);
/// The lessons that are still to be studied or to be repeated, and how much each is needed. It refers to `course`.
class DueLessons {
 public:
  DueLessons(const Course& course, const Progress& progress, const std::vector<Topic>& topics,
             const InterviewValue& value);

  const Stops& by_need() const { return by_need_; }
  /// Those that fit into `days` with `minutes` each, in the order in which they are studied. A required lesson is there
  /// even if it does not fit. If all fit, the optional lessons that they build on may join them.
  Stops planned(int32_t days, int32_t minutes) const;

 private:
  /// The parts of a plan, in their order.
  enum class Stage : uint8_t { kFirst, kMissed, kOpening, kMostAsked, kImportant, kRest };

  struct Need {
    bool is_first = false;
    bool is_required = false;
    bool is_missed = false;
    bool is_opening = false;
    bool has_mistake = false;  ///< in a checkpoint or a walkthrough
    bool was_skipped = false;  ///< a lesson that builds on it has been studied
    int32_t lists = 0;

    bool is_urgent() const { return is_required || is_missed || is_opening; }
    bool is_important() const { return is_urgent() || lists >= kFrequentLists; }
    auto rank() const { return std::tuple(is_first, is_required, is_missed, is_opening, lists); }
    Stage stage() const;
  };

  /// `planned`, and then the lesson. With `prepares`, the due lessons that it builds on come before it, unless it is
  /// too urgent to wait for them.
  Stops appended(Stops planned, const Stop& wanted, bool prepares) const;
  /// Whether the days have no room for the important lessons together with those that they build on.
  bool is_short_plan(int32_t days, int32_t minutes) const;
  /// By stage, and within a stage as in the course. A lesson moves up to the stage of a lesson that builds on it, also
  /// through lessons that are left out. Only the opening lessons need no others.
  Stops in_study_order(const Stops& chosen) const;

  const Course& course_;
  std::map<const Stop*, Need> needs_;
  Stops in_course_order_;
  Stops by_need_;
  Stops optional_prerequisites_;  ///< not studied yet, and not due for their own sake
};

}  // namespace lockstep::course
