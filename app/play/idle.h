// Finds the point after which a run only repeats itself: heartbeats, lease renewals and retries that change nothing.
#pragma once

#include <cstdint>

#include "play/run.h"

namespace lockstep::play {

/// How the current branch continues if no more faults are injected.
struct Outlook {
  int64_t last_progress = trace::kNoEvent;  ///< only repetition follows this event
  int64_t last_event = trace::kNoEvent;
  TimeUs end_us = 0;
  int64_t missed_step = 0;  ///< the first script step that never runs, from 1; 0: none
};

/// Simulates a copy of the run to its end.
Outlook outlook_of(const Run& run);

/// True if only repetition follows the run's position, and the time limit cuts off no timer that is pending there.
bool is_idle(const Run& run, const Outlook& outlook);

}  // namespace lockstep::play
