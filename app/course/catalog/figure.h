// A figure in a chapter: the state of a lesson's run at one of its steps.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/problem.h"
#include "scenario/scenario.h"
#include "trace/trace.h"

namespace lockstep::course {

struct Opened;

struct Figure {
  scenario::Scenario scenario;
  trace::Snapshot snapshot;
  int64_t position = 0;  ///< index of the last event
  trace::Trace history;
  std::vector<std::string> stage_hide;
  std::string focus;
};

/// Simulates the lesson up to `step`, counted from 1 in the file's list. If the run does not show that step, this
/// takes the nearest earlier one that it shows, or else its first. An empty `variant` is the base run.
scenario::Result<Figure> run_to_step(const Opened& opened, const std::string& variant, size_t step);
/// The same for the step with this id.
scenario::Result<Figure> run_to_step_named(const Opened& opened, const std::string& variant, const std::string& id);

}  // namespace lockstep::course
