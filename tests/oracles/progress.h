// The progress oracle: whoever has not got on by the end of a long run never will.
#pragma once

#include "oracles/expectation.h"
#include "oracles/long_run.h"

namespace lockstep::oracles {

Expectation progress_at_end(const LongRun& run);

/// Whether somebody is stuck or a lock is left behind at the end, or will be once the holders have finished.
bool ends_badly(const LongRun& run);

/// No server, no quorum or no master, or no client can reach them.
bool is_service_down(const trace::Trace& run, const trace::Snapshot& now);

/// Whether a client waits for the lock while the ensemble's leader is cut off from a majority.
bool waits_for_isolated_leader(const trace::Trace& run, const trace::Snapshot& now);

/// Whether a client that needs the lock is paused or hung, and no running client has work left.
bool has_only_stopped_clients(const trace::Trace& run, const trace::Snapshot& now);

/// Whether a client that has heard nothing for a whole session timeout still keeps its node, by reconnecting. That may
/// end by chance, but no timeout bounds it.
bool outlives_its_timeout(const trace::Trace& run, int64_t event);

/// Whether a running client still needs the lock service.
bool is_service_needed(const trace::Trace& run, const trace::Snapshot& now);

}  // namespace lockstep::oracles
