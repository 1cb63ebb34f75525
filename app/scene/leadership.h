// Whether ZooKeeper can expire sessions at a given moment, for the timers that pictures draw.
#pragma once

#include <cstdint>

#include "scenario/scenario.h"
#include "trace/snapshot.h"

namespace lockstep::scene {

/// An expiry is a transaction, so it needs a leader with a quorum. A new leader restarts every session's timer.
enum class Leadership : uint8_t {
  kWorks,  ///< also of a single server
  kNoLeader,
  kNoQuorum,  ///< the leader is stopped or cut off, or too few followers are left
};

Leadership leadership_in(const trace::Snapshot& snapshot, const scenario::Scenario& played);

}  // namespace lockstep::scene
