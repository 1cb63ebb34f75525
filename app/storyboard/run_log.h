// The moments of a run that has no script: its faults, its harms and what lies between them.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "storyboard/stop.h"
#include "trace/summary/judge.h"

namespace lockstep::storyboard {

constexpr size_t kPictureClientsMax = 100;
/// For a grid of locks and for a tree, which do not fold.
constexpr size_t kUnfoldedClientsMax = 6;
constexpr size_t kPictureServersMax = 5;

size_t picture_clients_max(const scenario::Scenario& played);
/// Of the scenario, and those that were added during the run.
size_t client_count(const trace::Trace& run);
/// False for a run that is too large, or that has only samples of the znodes. Everything below requires it.
bool fits_picture(const trace::Trace& run);

/// From the least important to the most.
enum class MarkKind : uint8_t {
  kRoutine,  ///< a grant or a write
  kChange,   ///< such as an expiry, an election, or what a client does about a request
  kRisk,     ///< an interrupted job, a failed release, or a stale write that left the value right
  kFault,
  kFenced,  ///< a stale write is rejected
  kHarm,
};

/// What an event means for a ZooKeeper ensemble, or for Redlock's masters.
enum class QuorumChange : uint8_t { kNone, kLost, kRegained };

/// An event that the log lists.
struct Mark {
  int64_t event = trace::kNoEvent;
  MarkKind kind = MarkKind::kRoutine;
  size_t harm = 0;                            ///< of kHarm and kRisk: its index among the judge's
  bool repeats = false;                       ///< the same has happened since the last fault
  QuorumChange quorum = QuorumChange::kNone;  ///< if set, the mark reports this instead of its event

  bool is_notable() const { return kind != MarkKind::kRoutine && !repeats; }
  /// Playback stops there.
  bool decides() const { return kind >= MarkKind::kFenced && !repeats; }
  scene::Role role() const;
};

/// The marks and harms of a run. Both only grow, and stay in the order of their events.
class RunLog {
 public:
  /// `run` must outlive it. It may grow unless it `has_ended`.
  explicit RunLog(const trace::Trace& run, bool has_ended = true) : run_(run), judge_(run) { extend(has_ended); }

  /// Reads the new events.
  void extend(bool has_ended);
  /// See trace::Judge::wait_until().
  void wait_until(TimeUs now_us);

  const trace::Trace& run() const { return run_; }
  const trace::Judge& judge() const { return judge_; }
  const std::vector<trace::Harm>& harms() const { return judge_.harms(); }
  /// In order, up to and including `position`.
  std::span<const Mark> marks(int64_t position = INT64_MAX) const;
  /// The last deciding moment of the most serious kind; kNoEvent if there is none.
  int64_t outcome() const;
  /// For exports: the first and the last mark, and the notable ones between them.
  std::vector<int64_t> stops() const;

 private:
  void add(Mark mark);
  void add_quorum_change();
  bool is_reported_by_judge() const;
  void add_findings();

  const trace::Trace& run_;
  trace::Judge judge_;
  std::vector<Mark> marks_;
  int64_t events_ = 0;
  size_t harms_ = 0;
  size_t risks_ = 0;
  uint64_t seen_ = 0;  // since the last fault: a bit for kFenced, and one for each kind of harm
  bool has_quorum_ = true;
};

// run_stop.cpp
/// A time in the run. A counterexample skips the clients' work, so its times are given to the millisecond.
std::string clock_text(const trace::Trace& run, TimeUs time_us, i18n::Language language);
/// The last mark up to `position`, except that a client's notice of its lost lock does not replace the write before it.
/// Null if there is none.
const Mark* pictured_mark(const RunLog& log, int64_t position);
/// The harm or the rejected write that the stop at `position` explains; null if there is none.
const Mark* explained_mark(const RunLog& log, int64_t position);
/// Of the last mark up to `position`; empty if there is none.
std::string caption_at(const RunLog& log, int64_t position, i18n::Language language);
/// `now` is the snapshot at `position`, perhaps with a later time. With `scrub`, the history strip is the scrub bar.
StopPicture run_still(const RunLog& log, int64_t position, trace::Snapshot now, std::string caption,
                      i18n::Language language, const std::optional<views::ScrubRange>& scrub = {});
/// Everything that has gone wrong in the run, in one line.
Consequence verdict_of(const RunLog& log, i18n::Language language);

}  // namespace lockstep::storyboard
