// The second invariant: the value equals the start plus each distinct accepted change, once. Values that are simply set
// must not be stale or repeated, and each task must be billed once.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "trace/summary/check_input.h"
#include "trace/summary/write_causes.h"
#include "trace/summary/znode_check.h"

namespace lockstep::trace {

/// Judges each write to the database, each change of a task, and the jobs that stop early.
class DataCheck {
 public:
  explicit DataCheck(CheckInput input);

  /// False if no job writes, and no client changes a znode by an amount.
  bool applies() const { return applies_; }
  /// Call for each event in order.
  void read(int64_t index);

 private:
  bool is_of_earlier_grant(const Event& write) const;
  void read_registration(const Event& read);
  void read_accepted(const Event& write);
  void read_task(const Event& change);
  void read_stopped_jobs(int64_t index);

  CheckInput in_;
  bool applies_ = false;
  WriteCauses causes_;
  ZnodeCheck znode_;
  size_t stopped_jobs_ = 0;
  Findings::Open interrupted_;  // until the next grant
};

}  // namespace lockstep::trace
