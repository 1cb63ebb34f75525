// What has gone wrong in a run, and when. These are the findings of its summary, for a trace that may still grow.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "trace/trace.h"

namespace lockstep::trace {

/// What a run must keep. Each has a light.
enum class Invariant : uint8_t {
  kExclusion,  ///< no more clients claim or work under a lock than it allows
  kData,       ///< the value equals the start plus each distinct accepted change, once
  kProgress,   ///< every client with work left can still get on, and no lock is left behind
};

/// Code compares these by their order: conflicts, damage to the data, and then what blocks the lock.
enum class HarmKind : uint8_t {
  kTwoHolders,
  kTwoWorkers,
  kForeignDelete,
  kLostUpdate,
  kStaleWrite,
  kRepeatedWrite,
  kValidWriteRejected,
  kBilledTwice,
  kNotBilled,
  kDeadlock,
  kWaitsForItself,
  kNeverWoken,
  kStarved,
  kNeverExpires,
  kNoLeader,
  kAbandoned,
  kHungHolder,
  kBlockedHolder,  ///< it waits for the database
  kNoServer,
  kGraded,  ///< what `lockstep grade` found; `other` names a LockBug
};

Invariant invariant_of(HarmKind kind);

/// One thing that has gone wrong.
struct Harm {
  HarmKind kind = HarmKind::kTwoHolders;
  std::vector<std::string> clients = {};  ///< those that overlap, write or wait
  std::string other = {};                 ///< the client that is overwritten or in the way, or a task
  int64_t expected = 0;                   ///< the value without a lost update
  int64_t event = kNoEvent;
  int64_t ends_at = INT64_MAX;  ///< damage to the data never ends

  bool lasts_at(int64_t position) const { return event <= position && position < ends_at; }
};

/// Why clients cannot get the lock at the end of this moment, other than that it is in use.
std::optional<Harm> blockage_in(const Trace& run, const Snapshot& now);

/// Whether the next event is a grant. A client counts as a holder from the line of code before its kAcquired event, so
/// that is where its picture changes and a conflict begins.
bool precedes_grant(const Trace& run, int64_t index);

}  // namespace lockstep::trace
