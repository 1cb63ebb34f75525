// Leader election: the fair lock, held by somebody whose work goes on in a thread of its own, and so does not end by
// itself when leadership does.
//
// Rules (Curator's LeaderLatch and LeaderSelector, and what their users learnt since):
//   1. The leader is whoever owns the first node of the queue: the election is the fair lock's, with its rules.
//   2. Leadership is a claim to work, not the work. When it ends, or may have ended (Disconnected), the work is cancelled;
//      it takes `stop_us` until it has really ended, and may write until then.
//   3. Who closes the latch ends the work first, and only then gives the node up: cancel, await, close.
//   4. A new term's work begins when the old one's has ended, even if both are this client's. After a short disconnect
//      that is the same node with the same token: fencing cannot tell the two apart.
//
//   follower -Acquired-> working -Disconnected,Lost-> stopping -Work stopped-> follower (or working, if it leads again)
//                        working -all done-> leader without work; with Term::kWhileWorking: release, next term
//                        working -Release-> stopping -Work stopped-> release
//
// What it does not give: that nobody else works meanwhile. An expired leader learns of it late; only the resource can
// refuse what its work still writes. Nor that work is done once: see billing, and the note on idempotency.
//
// Cost of a term (fair_lock.h says what the columns are):
//                       writes  reads  watches  in a row
//   nobody leads             2      1        0         2
//   it waits                 2      3        1         2
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "recipes/fair_lock.h"

namespace lockstep::recipes {

/// How long a leader leads: as with LeaderLatch until it is told to close, or as with LeaderSelector while it has work.
enum class Term : uint8_t { kUntilClosed, kWhileWorking };
constexpr auto words_of(Term) { return std::to_array<std::string_view>({"until_closed", "while_working"}); }
/// What closing does to running work. Only kAwait is right: the next leader must not meet it.
enum class OldWork : uint8_t { kAwait, kLeaveRunning };
constexpr auto words_of(OldWork) { return std::to_array<std::string_view>({"await", "leave_running"}); }
/// What a leader without a connection does with its work. Only kCancel ends it before others may lead.
enum class WhenSuspended : uint8_t { kCancel, kCarryOn };
constexpr auto words_of(WhenSuspended) { return std::to_array<std::string_view>({"cancel", "carry_on"}); }

struct LeaderElectionOptions {
  Term term = Term::kUntilClosed;
  int32_t rounds = 1;  ///< terms, with Term::kWhileWorking
  TimeUs stop_us = 0;  ///< how long cancelled work needs to end
  AfterExpiry after_expiry = AfterExpiry::kRequeue;

  // Mistakes. Each default is the right way.
  OldWork old_work = OldWork::kAwait;
  WhenSuspended when_suspended = WhenSuspended::kCancel;
  OldSession old_session = OldSession::kForget;  ///< the fair lock's
  bool work_unelected = false;  ///< having a node is taken for leading: work begins with it, and uses its number
  bool leave_on_disconnect = false;  ///< a standby stops waiting when its connection drops, and does not requeue

  bool operator==(const LeaderElectionOptions&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("term", self.term);
    visit("rounds", self.rounds);
    visit("stop_us", self.stop_us);
    visit("after_expiry", self.after_expiry);
    visit("old_work", self.old_work);
    visit("when_suspended", self.when_suspended);
    visit("old_session", self.old_session);
    visit("work_unelected", self.work_unelected);
    visit("leave_on_disconnect", self.leave_on_disconnect);
  }
};

/// The lines of the listing; up to kWait they are the fair lock's.
enum class LeaderElectionLine : uint8_t {
  kNone = 0,
  kCreate = 1,
  kFind = 2,
  kList = 3,
  kLook = 4,
  kWatch = 5,
  kWait = 6,
  kLead = 7,
  kWork = 8,
  kWrite = 9,
  kRelease = 10,
};

class LeaderElection {
 public:
  using Options = LeaderElectionOptions;
  static constexpr std::string_view kName = "leader_election";

  LeaderElection() = default;
  explicit LeaderElection(Setting setting, Options options = {});

  void handle(const Input& input, TimeUs now, Outputs& out);

  bool ready() const { return election_.ready() || job_.ready(); }
  bool ended() const { return election_.ended() && !job_.runs(); }
  /// Of the election's thread if it is about to run one, else of the work's.
  LeaderElectionLine line() const;
  Belief belief() const { return election_.belief(); }
  int64_t token() const { return election_.token(); }
  const std::string& node() const { return election_.node(); }
  const std::string& waits_for() const { return election_.waits_for(); }
  int32_t rounds_done() const { return election_.rounds_done(); }
  /// Whether its work runs, leader or not.
  bool works() const { return job_.works(); }
  bool awaits(DeadlineId id) const { return id == DeadlineId::kWorkStopped ? stopping_ : job_.awaits(id); }
  /// Whether a fault has made it leave the election for good.
  bool dropped_out() const;
  /// Whether it was meant to lead until it is closed, and has been closed.
  bool was_closed() const { return options_.term == Term::kUntilClosed && ended() && !dropped_out(); }
  Listing listing() const;
  /// "create", "find", "list", "look", "watch", "wait", "lead", "work", "write", "release".
  static std::string_view line_id(int number);
  /// For the explorer; see state_reductions.cpp.
  void forget_what_is_shown();

  bool operator==(const LeaderElection&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("plan", self.plan_);
    visit("options", self.options_);
    visit("election", self.election_);
    visit("job", self.job_);
    visit("job_token", self.job_token_);
    visit("leads", self.leads_);
    visit("stopping", self.stopping_);
    visit("closing", self.closing_);
  }

 private:
  /// Lets the election take an input, and hears what it says.
  void elect(const Input& input, TimeUs now, Outputs& out);
  void hear(NoticeKind notice, TimeUs now, Outputs& out);
  /// The Notice::detail for what hear() is about to do to the job.
  std::string_view effect_on_job(NoticeKind notice) const;
  void close(TimeUs now, Outputs& out);
  void give_node_up(TimeUs now, Outputs& out);
  void begin_work(int64_t token);
  void cancel_work(TimeUs now, Outputs& out);
  void work_has_ended(TimeUs now, Outputs& out);
  void on_deadline(const DeadlinePassed& passed, TimeUs now, Outputs& out);
  void on_resource(const ResourceReplied& reply, TimeUs now, Outputs& out);

  JobPlan plan_;
  Options options_;
  FairLock election_;
  Job job_;
  int64_t job_token_ = -1;  // of the term for which it works
  bool leads_ = false;      // may work
  bool stopping_ = false;   // the work is cancelled, and has not ended
  bool closing_ = false;    // the node goes when it has
};

}  // namespace lockstep::recipes
