// What a client does while it holds a lock: work for a while, write to the external resource, again
// for each write, and then let go; or nothing, until it is told to let go. A recipe that grants ownership carries one.
#pragma once

#include <cstdint>
#include <vector>

#include "recipes/machine.h"

namespace lockstep::recipes {

/// What is written of a number.
enum class Sum : uint8_t {
  kNone,        ///< the number itself
  kByClient,    ///< the client reads the value before it works, and writes what it read and the number together
  kByResource,  ///< the resource adds the number to whatever the value is when the write arrives
};

/// The plan, as a scenario gives it.
struct JobPlan {
  TimeUs work_us = 500 * kMillisecond;  ///< before each write; without writes, once
  std::vector<int64_t> writes;          ///< one number for each write, in order
  Sum sum = Sum::kNone;                 ///< what is written of them
  TimeUs resend_us = 0;                 ///< a write without an answer is sent once more after so long; 0: never
  /// Shows the resource its token before it works: one that the resource has not seen keeps nobody out.
  bool claim_first = false;
  /// Looks at the value before it works, and leaves if somebody has written already what it would write: who builds a cache
  /// anew checks once more with the lock in hand.
  bool unless_written = false;
  bool until_told = false;  ///< does nothing of this, and holds until it is told to release

  bool operator==(const JobPlan&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("work_us", self.work_us);
    visit("writes", self.writes);
    visit("sum", self.sum);
    visit("resend_us", self.resend_us);
    visit("claim_first", self.claim_first);
    visit("unless_written", self.unless_written);
    visit("until_told", self.until_told);
  }
};

/// Where a job stands. kWork, kCheck and kWrite are about to run; the others wait for an answer. Work may begin with a
/// look at the resource, which is its claim too if the plan has one.
enum class JobStep : uint8_t { kNone, kWork, kLooking, kWorking, kCheck, kChecking, kWrite, kWriting, kFinished };

class Job {
 public:
  /// `check_first` reads the resource's highest token before each write and compares it here, in the
  /// client: the mistake, since the answer is old when the write is sent.
  void begin(const JobPlan& plan, bool check_first = false);
  /// What it will still be answered is counted; nothing else outlives it.
  void stop();

  JobStep step() const { return step_; }
  bool runs() const { return step_ != JobStep::kNone && step_ != JobStep::kFinished; }
  /// Whether it has really begun: who claims first does nothing before that.
  bool works() const { return runs() && has_claimed_; }
  bool ready() const;
  /// Whether it is about to send a write, or waits for the reply to one.
  bool is_writing() const { return step_ == JobStep::kWrite || step_ == JobStep::kWriting; }
  /// Whether the next line sends the plan's last write for the first time.
  bool is_at_last_write(const JobPlan& plan) const {
    return step_ == JobStep::kWrite && !resends_ && next_write_ + 1 == plan.writes.size();
  }
  /// False for a job's deadline that has become obsolete, because the job was stopped or the answer came.
  bool awaits(DeadlineId id) const;
  /// How many writes have been sent so far, over all rounds.
  int32_t writes_sent() const { return serial_; }

  /// Runs the next line. Requires ready().
  void next_line(const JobPlan& plan, TimeUs now, int64_t token, Outputs& out);
  /// kWorkDone: without writes the job is finished. kNoAnswer: the write that waits for its answer is sent once more.
  void deadline_passed(DeadlineId id, const JobPlan& plan);

  enum class Verdict : uint8_t { kGoOn, kRefused };
  /// Takes the resource's answers, which come in the order of what was sent: those to what an earlier owner has sent
  /// are not for this one. kRefused: the token is out of date, ownership is over.
  Verdict replied(const JobPlan& plan, const ResourceReplied& reply, int64_t token);

  bool operator==(const Job&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("step", self.step_);
    visit("check_first", self.check_first_);
    visit("has_claimed", self.has_claimed_);
    visit("has_looked", self.has_looked_);
    visit("resends", self.resends_);
    visit("seen", self.seen_);
    visit("next_write", self.next_write_);
    visit("serial", self.serial_);
    visit("attempts", self.attempts_);
    visit("unanswered", self.unanswered_);
  }

 private:
  bool looks_first(const JobPlan& plan) const;
  SendToResource next_write(const JobPlan& plan, int64_t token);

  JobStep step_ = JobStep::kNone;
  bool check_first_ = false;
  bool has_claimed_ = false;  // or has no need to
  bool has_looked_ = false;   // since the last write
  bool resends_ = false;      // the write that comes next is the last one again
  int64_t seen_ = 0;          // the value, when it looked
  uint32_t next_write_ = 0;
  int32_t serial_ = 0;
  int32_t attempts_ = 0;    // of what it has asked last and waits for: sent, not answered
  int32_t unanswered_ = 0;  // of all that was sent before
};

}  // namespace lockstep::recipes
