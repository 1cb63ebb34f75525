// Storms on real servers, one after the other, until the time is up or something is wrong.
#pragma once

#include <cstdint>
#include <string>

#include "scenario/scenario.h"

namespace lockstep::chaos {

struct ChaosOptions {
  uint64_t seed = 0;         ///< of the first storm; the next ones count up
  TimeUs time_us = 0;        ///< no new seed begins after; at least one is played
  std::string program = {};  ///< the lockstep binary; recordings are left beside it
  bool progress = false;     ///< on stderr, a line a storm
};

struct Verdict {
  bool held = false;
  int storms = 0;         ///< that could be judged
  int signal = 0;         ///< that has ended it; 0: none
  std::string text = {};  ///< what did not hold, how to look at it and how to have it again; or what is lacking
};

/// Each seed is played twice: with the register's check, and without it, when stale writes must be accepted and tokens
/// fall, or the storm would show nothing. It fails if no run of the first two seeds gets a verdict.
Verdict chaos(const ChaosOptions& options);

}  // namespace lockstep::chaos
