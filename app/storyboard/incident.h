// Finds the part of a run that is worth showing: from before a cause until after its effects.
#pragma once

#include <vector>

#include "storyboard/run_log.h"
#include "trace/formats/mermaid.h"

namespace lockstep::storyboard {

/// The long stretches in which the clients only repeat their earlier rounds, in order.
std::vector<trace::Span> repetitions_in(const RunLog& log);

/// From shortly before the first notable event until shortly after the last one that is not a repetition.
/// Without such an event, it is the run up to its first repetition.
trace::Span incident_in(const RunLog& log);

/// The last event at the same time as this one. A diagram that ended earlier could show half of a grant.
int64_t end_of_moment(const trace::Trace& run, int64_t position);

}  // namespace lockstep::storyboard
