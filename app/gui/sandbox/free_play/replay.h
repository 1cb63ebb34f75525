// Simulates a replay far enough, and judges it.
#pragma once

#include "play/run.h"
#include "storyboard/run_log.h"

namespace lockstep::free_play {

/// Up to `until_us`, and for as long after the last fault as its effects can take.
void simulate_effects(play::Run& run, TimeUs until_us);
/// A replay that has left out a fault proves nothing.
storyboard::Consequence replay_verdict(const storyboard::RunLog& log, size_t missed_faults, i18n::Language language);

}  // namespace lockstep::free_play
