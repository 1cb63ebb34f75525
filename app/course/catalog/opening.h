// Opening whatever FILE the command line or the window names: a lesson, a scenario or a trace.
#pragma once

#include <iosfwd>
#include <memory>
#include <optional>
#include <string>

#include "base/problem.h"
#include "course/drills/challenge.h"
#include "course/drills/drill.h"
#include "course/lesson/lesson.h"
#include "scenario/scenario.h"
#include "trace/trace.h"

namespace lockstep::course {

struct Opened {
  std::string file;
  scenario::Scenario scenario;                 ///< to play; a trace's is in its header
  std::shared_ptr<const Lesson> lesson;        ///< nullptr: it is no lesson
  std::shared_ptr<const Challenge> challenge;  ///< nullptr: it is none
  std::shared_ptr<const Drill> drill;          ///< nullptr: it is none; else the scenario is that without a fault
  std::optional<trace::Trace> recorded;        ///< set: it is a trace
  int64_t missing_events = 0;                  ///< of a trace that has been cut off
};

/// Reads at least the first line, which shows whether the file is a trace.
std::string read_start(std::istream& in);

/// Reads the file, whichever it is; a scenario's conditions are checked too. "-" is standard input.
scenario::Result<Opened> open_file(const std::string& path);

/// The scenario of the lesson's variant, or with the drill's fault, of this id; "" is either as it is. A problem lists the
/// ids.
scenario::Result<scenario::Scenario> scenario_of(const Opened& opened, const std::string& variant);

/// Whether the file is one of the lessons that come with Lockstep.
bool is_built_in_lesson(const std::string& path);

}  // namespace lockstep::course
