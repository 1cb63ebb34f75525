// The one judge of a run. Summaries, lights, logs, goals, pictures and drills all use its findings.
#pragma once

#include <memory>
#include <vector>

#include "trace/summary/harms.h"

namespace lockstep::trace {

struct Summary;

/// How an invariant stands at one moment.
enum class Standing : uint8_t {
  kHolds,
  kAtRisk,  ///< for example blocked, but a timeout may still end it
  kViolated,
  kUnchecked,  ///< the run gives nothing to check
};

/// Measures the three invariants of a trace as it grows, in time linear in its length. Known patterns only explain a
/// violation: one without a known cause is reported too.
class Judge {
 public:
  /// `run` must outlive it.
  explicit Judge(const Trace& run);
  Judge(Judge&& other) noexcept;
  Judge& operator=(Judge&& other) noexcept;
  ~Judge();

  /// Call for each event in order.
  void read(int64_t index);
  /// A quicker replacement for every call of read(). Only what it finds about the data is then complete.
  void read_data_only(int64_t index);
  /// Time has passed since the last event, as in a live run whose server is down. Findings are dated at that event.
  void wait_until(TimeUs now_us);
  /// The run has ended, so a blockage that no timeout can end need not last any longer to count.
  void finish();

  /// The violations, in the order of their events.
  const std::vector<Harm>& harms() const;
  /// What is no violation yet, or has a cost without being one. Likewise in order.
  const std::vector<Harm>& risks() const;

  /// After the event at `position`, which it must have read.
  Standing standing(Invariant invariant, int64_t position) const;
  /// The harm or else the risk behind that standing; nullptr if there is none.
  const Harm* finding(Invariant invariant, int64_t position) const;

  /// Whether a client is paused, hung or cut off at `position`. Progress is judged for the others only.
  bool has_victim(int64_t position) const;
  /// When the client last got on, in the events that it has read.
  TimeUs last_advance_of(const std::string& client) const;

  /// Of the events that it has read. It cannot read on afterward.
  Summary take_summary();

 private:
  struct Checks;
  std::unique_ptr<Checks> checks_;
};

/// A judge that has read the whole of a run that has ended. `run` must outlive it.
Judge judge(const Trace& run);

}  // namespace lockstep::trace
