// The exclusion oracle: a count for each lock.
#pragma once

#include "oracles/expectation.h"
#include "trace/trace.h"

namespace lockstep::oracles {

/// `now` is the end of a moment.
Expectation exclusion_at(const trace::Trace& run, const trace::Snapshot& now);

}  // namespace lockstep::oracles
