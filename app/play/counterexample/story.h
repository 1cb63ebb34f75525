// What the explorer has found, played with a clock: the same moves in the same order, at times that processes, networks
// and servers could have taken. What nobody chose goes on meanwhile: pings, and whatever a move brings with it.
#pragma once

#include <vector>

#include "explore/search.h"
#include "play/choice_log.h"
#include "trace/trace.h"

namespace lockstep::play {

/// The trace of a story; `scenario` is the one that was explored. `begins`, if given, receives the first event of each move.
trace::Trace tell(const scenario::Scenario& scenario, const std::vector<explore::Move>& story,
                  std::vector<int64_t>* begins = nullptr);

/// A counterexample as a run of the full simulator.
struct Replay {
  trace::Trace trace;
  scenario::Scenario scenario;  ///< as it was run, with each client's first server
  ChoiceLog choices;
  std::vector<int64_t> begins;  ///< the first event of each transition
  bool faithful = false;        ///< every transition was made, and the run ends in the state that the explorer found
};

/// Uses the whole ensemble if one of its members crashes, and else one server.
Replay replay(const scenario::Scenario& scenario, const std::vector<explore::Move>& story);

/// The search's findings. The search has no clock, so the scenario's timing can rule out its shortest example. That is
/// then replaced by the next one that replays, if the search has kept one. `scenario` is the one that was explored.
std::vector<explore::Finding> playable_findings(const explore::Search& search, const scenario::Scenario& scenario);

}  // namespace lockstep::play
