// Plays a scenario on, without further faults or recoveries, until nothing new happens.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "oracles/generator.h"
#include "trace/trace.h"

namespace lockstep::oracles {

/// A run whose end shows how things stay for good.
struct LongRun {
  Json scenario;  ///< with the time limit that it needed
  trace::Trace trace;
  TimeUs last_progress_us = 0;  ///< or the last action of the script, if that is later
  bool is_cut_off = false;      ///< by the time limit; otherwise nothing was left to simulate
};

/// Throws std::invalid_argument for an invalid scenario.
LongRun play_long(Json scenario);

/// The run's scenario without the steps that come after this event.
Json without_steps_after(const LongRun& run, int64_t event);

/// The run's scenario, in which these clients are asked to release after all that has happened.
Json with_releases(const LongRun& run, const std::vector<std::string>& clients);

/// The actions that have taken effect, such as "pause A".
std::vector<scenario::Intervention> actions_in(const trace::Trace& run);

}  // namespace lockstep::oracles
