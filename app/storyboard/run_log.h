// The moments of a run that has no script: its faults, its harms and what lies between them.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "storyboard/overview.h"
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
/// False for a run that is too large, or that has no clients of its own. Everything below requires it.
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

/// What a mark reports, where that takes more than its own event to tell.
enum class MarkTopic : uint8_t {
  kEvent,
  kHerd,          ///< one release has fired several watches
  kNewWatch,      ///< a woken client is not first, and watches another node
  kOutside,       ///< a client that is not of this run has changed the queue
  kOutsideHolds,  ///< a release has left such a client first
};

/// An event that the log lists.
struct Mark {
  int64_t event = trace::kNoEvent;
  MarkKind kind = MarkKind::kRoutine;
  size_t harm = 0;                            ///< of kHarm and kRisk: its index among the judge's
  bool repeats = false;                       ///< the same has happened since the last fault
  QuorumChange quorum = QuorumChange::kNone;  ///< if set, the mark reports this instead of its event
  MarkTopic topic = MarkTopic::kEvent;
  int64_t count = 0;  ///< of kHerd: the notifications

  bool is_notable() const { return kind != MarkKind::kRoutine && !repeats; }
  /// Playback stops there.
  bool decides() const { return kind >= MarkKind::kFenced && !repeats; }
  scene::Role role() const;
};

/// Finds the marks that depend on earlier events: what becomes of the waiters, of their connections and of outside nodes.
class QueueMarks {
 public:
  /// Call it for each event, in order.
  std::optional<Mark> read(const trace::Trace& run, int64_t index);

 private:
  std::optional<Mark> read_fired_watch(const trace::Trace& run, const trace::Event& fired);
  std::optional<Mark> read_message(const trace::Trace& run, const trace::Event& sent);
  std::optional<Mark> read_disconnect(const trace::Trace& run, const trace::Event& event);

  std::set<std::string> woken_;         // by the deletion of their predecessor, and still waiting
  std::set<std::string> disconnected_;  // and not connected since
  std::set<std::string> may_look_up_;   ///< may have lost a reply, and have not looked for their node since
  int64_t release_ = trace::kNoEvent;   // that has fired the latest watch
  int64_t notifications_ = 0;           // of that release so far
};

/// The marks and harms of a run. Both only grow, and stay in the order of their events.
class RunLog {
 public:
  /// `run` must outlive it. It may grow unless it `has_ended`.
  explicit RunLog(const trace::Trace& run, bool has_ended = true) : run_(run), judge_(run) { extend(has_ended); }

  /// A log that has read no event yet.
  static RunLog unread(const trace::Trace& run) { return {run, trace::Judge(run)}; }

  /// Reads the new events.
  void extend(bool has_ended);
  /// Reads those before this one.
  void read_until(int64_t end);
  /// How many it has read.
  int64_t events() const { return events_; }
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
  RunLog(const trace::Trace& run, trace::Judge judge) : run_(run), judge_(std::move(judge)) {}

  void add(Mark mark);
  void add_quorum_change();
  bool is_reported_by_judge() const;
  void add_findings();

  const trace::Trace& run_;
  trace::Judge judge_;
  QueueMarks queue_marks_;
  std::vector<Mark> marks_;
  int64_t events_ = 0;
  size_t harms_ = 0;
  size_t risks_ = 0;
  uint64_t seen_ = 0;  // since the last fault: a bit for kFenced, and one for each kind of harm
  bool has_quorum_ = true;
};

/// Whether the event after this one, apart from messages, is another watch that fires at the same moment.
bool more_watches_fire(const trace::Trace& run, int64_t position);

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
/// Labels the picture with the harm or the rejected write that it shows, if there is one.
void add_consequence(const RunLog& log, int64_t position, i18n::Language language, views::VisibleItems& shown);

/// `now` is the snapshot at `position`, perhaps with a later time. With `scrub`, the timeline is the scrub bar.
StopPicture run_still(const RunLog& log, int64_t position, trace::Snapshot now, std::string caption,
                      i18n::Language language, const std::optional<views::ScrubRange>& scrub = {},
                      ClientOrder order = ClientOrder::kArrival);
/// What RunLog::outcome() stands for, or else the verdict of a run without one.
Consequence outcome_of(const RunLog& log, i18n::Language language);
/// Everything that has gone wrong in the run, in one line.
Consequence verdict_of(const RunLog& log, i18n::Language language);

}  // namespace lockstep::storyboard
