// The one judge of a run. Summaries, lights, logs, goals, pictures and drills all use its findings.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "trace/summary/harms.h"

namespace lockstep::trace {

class Summarizer;

/// How an invariant stands at one moment.
enum class Standing : uint8_t {
  kHolds,
  kAtRisk,  ///< for example blocked, but a timeout may still end it
  kViolated,
  kUnchecked,  ///< the run gives nothing to check
};

/// Reads a trace as it grows. It only appends harms, and sets their ends.
class Judge {
 public:
  /// `run` must outlive it.
  explicit Judge(const Trace& run);

  /// Call for each event in order.
  void read(int64_t index);
  /// The run has ended, so a blockage need not last any longer to count.
  void finish();
  /// In the order of their events.
  const std::vector<Harm>& harms() const { return harms_; }
  /// After the event at `position`, which it must have read.
  Standing standing(Invariant invariant, int64_t position) const;

 private:
  /// `open` is the index of the harm that has lasted so far. Ends it unless `now` is of its kind, and then opens `now`.
  void follow(std::optional<size_t>& open, const std::optional<Harm>& now, int64_t index);
  void follow_overlaps(int64_t index);
  void read_incidents(int64_t index);
  void read_write(const Event& event);
  TimeUs patience_for(HarmKind blockage, bool has_ended) const;
  void check_blockage(int64_t index, bool has_ended);

  const Trace& run_;
  std::shared_ptr<Summarizer> summarizer_;
  std::vector<Harm> harms_;
  std::map<std::string, std::optional<size_t>> overlaps_;  // open harms, by lock
  std::map<std::string, std::optional<size_t>> starving_;  // open harms, by client
  std::optional<size_t> blockage_;
  std::optional<Harm> suspected_;  // a blockage that may not have lasted long enough
  TimeUs suspected_us_ = 0;
  TimeUs checked_us_ = 0;
};

/// A judge that has read the whole of a run that has ended. `run` must outlive it.
Judge judge(const Trace& run);

}  // namespace lockstep::trace
