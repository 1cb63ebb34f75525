// Holding lessons against what happens: every claim in the lesson as it is and in every variant, every
// answer, every case of a sweep. What is wrong is a problem that names the place and what to do.
//
// A lesson passes if
//   1. every claim holds in the lesson as it is;
//   2. each variant breaks the claims that it names, and no other;
//   3. each claim is broken by some variant, if there are any: one that cannot fail says nothing;
//   4. every beat is reached, and every question is asked before its answer is there;
//   5. every answer is among the options;
//   6. every case of a sweep gives the number that it says;
//   7. what it builds on is there, and comes earlier in the course;
//   8. its route follows the rules in route_check.h.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "base/task_runner.h"
#include "course/authoring/drill_check.h"
#include "course/lesson/evidence.h"
#include "course/lesson/lesson.h"
#include "course/lesson/sweep.h"
#include "trace/formats/ending.h"

namespace lockstep::course {

/// One claim over all runs of its lesson.
struct ClaimRow {
  std::string id;
  Text text;
  Finding base;
  std::vector<Finding> variants;  ///< in the lesson's order
  bool passed = true;
};

/// One question over all runs of its lesson; nullopt: its moment does not come in that run.
struct AnswerRow {
  size_t beat = 0;
  Text ask;
  std::optional<Answer> base;
  std::vector<std::optional<Answer>> variants;
  bool passed = true;
};

struct LessonReport {
  std::string file;
  std::string id;
  Text title;
  std::vector<std::string> variants;  ///< their ids
  std::vector<ClaimRow> claims;
  std::vector<AnswerRow> answers;
  std::vector<SweepRow> sweeps;
  int32_t to_write = 0;                     ///< texts that a draft has left to its author
  std::vector<scenario::Problem> problems;  ///< empty: it passes
  std::vector<scenario::Problem> warnings = {};
  /// The lesson, unless it is a plain scenario. A higher layer checks its pictures and numbers (storyboard/rules.h).
  std::shared_ptr<const Lesson> directed = {};

  bool passed() const { return problems.empty(); }
};

/// Plays the lesson, its variants and its sweeps to their ends.
LessonReport check_lesson(const Lesson& lesson);

struct CourseReport {
  std::vector<LessonReport> lessons;
  size_t showings = 0;                       ///< moments that interview cards and notes name
  std::vector<scenario::Problem> not_shown;  ///< those of them that never come
  std::vector<DrillReport> drills;
  std::vector<scenario::Problem> unreadable;  ///< files that are none of these
  std::vector<LessonReport> scenarios = {};   ///< plain scenarios with claims

  bool passed() const;
};

/// Receives the run of each plain scenario, on the thread that checks it.
using ScenarioObserver = std::function<void(const Lesson&, const trace::Trace&, const trace::Ending&)>;
/// Reports in the order of the files. Cards, notes and drills are held against the lessons in the folder above theirs.
CourseReport check_all(const std::vector<std::string>& files, const ScenarioObserver& on_scenario = {},
                       const base::TaskRunner& run_tasks = base::run_in_turn);

}  // namespace lockstep::course
