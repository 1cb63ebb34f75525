// Finds the part of a replay that shows what a changed setting does.
#pragma once

#include <cstdint>
#include <optional>

#include "storyboard/run_log.h"

namespace lockstep::free_play {

/// A stretch of the replay.
struct Parting {
  TimeUs from_us = 0;               ///< just before the fault that leads there
  int64_t event = trace::kNoEvent;  ///< the first logged event that the run before did not have
};

/// If the logs agree, the event is the replay's outcome. nullopt if neither run has a fault or an outcome.
std::optional<Parting> parting_of(const storyboard::RunLog& before, const storyboard::RunLog& after);

}  // namespace lockstep::free_play
