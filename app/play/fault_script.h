// Faults that a learner injects, as a script that still means the same when the lock or its timing changes.
// Unlike retold(), this simulates nothing, so it is quick in a long run.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "play/run.h"

namespace lockstep::play {

/// Whether the client is at work on a write that it has not sent yet.
bool prepares_write(const trace::Trace& run, const trace::Snapshot& now, const std::string& client);
/// Moves on until the client is about to send that write, or has stopped working.
void seek_write(Run& run, const std::string& client);
/// Whether the client's listing has a line that creates its node.
bool creates_node(const scenario::Scenario& played, const std::string& client);
/// Moves on until the client is about to create a node. False, and no move, if it does not do so within a minute.
bool seek_create(Run& run, const std::string& client);

/// A run without a script that has had the same faults as `source` up to `position`, and stands there.
/// Undo does not take them back. Requires a simulated trace.
Run run_continuing(const trace::Trace& source, int64_t position);

/// Each step may come a microsecond after its fault, so a moment of the replay can be this much later.
constexpr TimeUs kScriptDriftUs = 100;

/// What a scenario needs in order to repeat a run's faults.
struct FaultScript {
  std::vector<scenario::Step> steps;
  std::vector<std::pair<std::string, TimeUs>> added;  ///< clients, and when they start
};

/// A fault that struck a working client waits until that client works, or is about to write. Any other keeps its
/// distance from the fault before.
/// The steps of the run's own script that are still to come follow them. `left_out` lists events of faults to omit.
FaultScript fault_script_of(const Run& played, std::span<const int64_t> left_out = {});

}  // namespace lockstep::play
