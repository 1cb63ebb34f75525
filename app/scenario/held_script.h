// Whether a live run can wait for the user before its first scripted fault.
#pragma once

#include "scenario/scenario.h"

namespace lockstep::scenario {

/// True if the first step waits only for a client to reach a line, where a live run can keep that client waiting.
inline bool can_hold_script(const Scenario& scenario) {
  return !scenario.steps.empty() && !scenario.steps.front().at_line.empty() && scenario.steps.front().when.empty();
}

}  // namespace lockstep::scenario
