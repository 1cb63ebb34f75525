// The events of a run that concern one thing.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "scene/thing.h"
#include "trace/trace.h"

namespace lockstep::inspector {

/// Reads each event once, a slice at a time, so that a long run does not hold up a frame.
class ThingHistory {
 public:
  /// A write's history is that of its sender's work, and a message's that of its link. `now` tells which those are.
  ThingHistory(scene::Thing thing, const trace::Snapshot& now);

  /// Reads on toward `position`. Returns whether it has got there. Events that it has read must not change.
  bool read_to(const trace::Trace& run, int64_t position);

  /// Those that it has found up to `position`, in order.
  std::span<const int64_t> events(int64_t position) const;

 private:
  bool concerns(const trace::Trace& run, int64_t index) const;

  scene::Thing thing_;
  int64_t read_ = 0;
  std::vector<int64_t> found_;
};

}  // namespace lockstep::inspector
