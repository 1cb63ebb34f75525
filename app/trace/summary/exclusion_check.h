// The first invariant: no more clients claim or work under a lock than it allows.
#pragma once

#include <map>
#include <string>

#include "trace/facts.h"
#include "trace/summary/check_input.h"
#include "trace/summary/key_losses.h"

namespace lockstep::trace {

/// Reports the overlaps that the summarizer counts, and the risks that can lead to one.
class ExclusionCheck {
 public:
  explicit ExclusionCheck(CheckInput input);

  /// False if no client uses a lock, or if none reports what it thinks.
  bool applies() const { return applies_; }
  /// Call for each event in order.
  void read(int64_t index);
  /// Compares what the clients think with the truth.
  void look(const Truth& truth, int64_t index);

 private:
  void follow_overlap(const Summarizer::Lock& lock, Findings::Open& open, int64_t index);
  Cause cause_of_conflict(const std::vector<std::string>& clients) const;

  CheckInput in_;
  bool applies_ = false;
  KeyLosses key_losses_;
  std::map<std::string, Findings::Open> overlaps_;  // by lock
  Findings::Open false_belief_;
  Findings::Open foreign_node_;
  Findings::Open failed_release_;  // until the next grant
};

}  // namespace lockstep::trace
