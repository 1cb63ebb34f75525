// What the events of a run say about a write, beyond its row in the ledger.
#pragma once

#include <cstdint>

#include "trace/trace.h"

namespace lockstep::scene {

/// The event that accepted or rejected this row of the ledger, counted from 1; kNoEvent if there is none.
int64_t verdict_event(const trace::Trace& run, int64_t row);
/// Whether a `force` action decided the write, rather than the database's rule.
bool is_forced(const trace::Trace& run, int64_t verdict);
/// Whether the write was rejected because it would have left the value below 0, rather than for its token.
bool is_below_zero(const trace::Trace& run, int64_t verdict);

/// Why the sender of a stale write did not hold the lock.
enum class Staleness : uint8_t {
  kLostLock,
  kNeverHeld,
  kReleasedEarly,  ///< it committed after its release
  kStaleRead,      ///< likewise, and another client has written since its read
};

Staleness staleness_of(const trace::Trace& run, int64_t verdict);

}  // namespace lockstep::scene
