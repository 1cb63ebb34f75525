// Redlock: a lock on several Redis masters that know nothing of each other, held by whoever has set its key on more than
// half of them (antirez's algorithm, as Redis's page on distributed locks gives it).
//
// Rules:
//   1. One random value for all; SET NX PX on every master, at the same time.
//   2. The lock is had if more than half said OK, and if less time has passed than the keys live. What is left of their
//      life, less a margin for clocks that run differently, is how long it may be believed in.
//   3. Else the keys are deleted again, everywhere, also where no answer came, and it tries again after a while that
//      differs from client to client, or all would split the masters among them each time.
//   4. Release deletes the key on every master, if it is the own one.
//
//   SET -all answered-> COUNT -more than half, in time-> held -> RELEASE -> ended (or SET, next round)
//    ^                    |no
//    +- rest <- all answered - UNDO
//
// What it gives: a lock that outlives the failure of a minority. What it does not give: safety, if a clock jumps, if a
// master forgets what it had (it restarts without persistence), or if the client is stopped after it has counted; and no
// token, so the resource cannot tell who is late.
// Cost of an uncontended round with N masters: N SET, N EVAL.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "recipes/call_site.h"
#include "recipes/giving_up.h"
#include "recipes/job.h"
#include "recipes/listing.h"
#include "recipes/machine.h"
#include "recipes/setting.h"

namespace lockstep::recipes {

struct RedlockOptions {
  TimeUs ttl_us = 10 * kSecond;
  TimeUs retry_us = 200 * kMillisecond;  ///< between two attempts: this much to twice as much
  TimeUs acquire_timeout_us = 0;         ///< 0: wait for ever
  int32_t rounds = 1;                    ///< how often to acquire and release

  // Mistakes. Each default is the right way.
  bool ignore_elapsed = false;      ///< how long it took to get the answers is not looked at
  bool believe_beyond_ttl = false;  ///< the client does not look at its clock while it holds

  ReportTimeout report_timeout = ReportTimeout::kAtDeadline;
  bool try_once = false;  ///< give up instead of waiting
  CallerBugs caller = {};
  bool not_reentrant = false;  ///< the caller acquires the lock again while it holds it

  bool operator==(const RedlockOptions&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("ttl_us", self.ttl_us);
    visit("retry_us", self.retry_us);
    visit("acquire_timeout_us", self.acquire_timeout_us);
    visit("rounds", self.rounds);
    visit("ignore_elapsed", self.ignore_elapsed);
    visit("believe_beyond_ttl", self.believe_beyond_ttl);
    visit("report_timeout", self.report_timeout);
    visit("try_once", self.try_once);
    CallerBugs::each_field(self.caller, visit);
    visit("not_reentrant", self.not_reentrant);
  }
};

enum class RedlockLine : uint8_t { kNone, kSet, kCount, kUndo, kWork, kWrite, kRelease };

class Redlock {
 public:
  using Options = RedlockOptions;
  static constexpr std::string_view kName = "redlock";

  Redlock() = default;
  explicit Redlock(Setting setting, Options options = {}) : setting_(std::move(setting)), options_(options) {}

  void handle(const Input& input, TimeUs now, Outputs& out);

  bool ready() const;
  bool ended() const { return state_ == State::kEnded; }
  RedlockLine line() const;
  Belief belief() const;
  int64_t token() const { return -1; }
  /// The key, while the client believes that it holds it; else empty.
  const std::string& node() const { return node_; }
  const std::string& waits_for() const { return waits_for_; }
  bool works() const { return state_ == State::kHeld && job_.works(); }
  bool awaits(DeadlineId id) const { return job_.awaits(id); }
  int32_t rounds_done() const { return rounds_done_; }
  Listing listing() const;
  /// "set", "count", "undo", "work", "write", "release".
  static std::string_view line_id(int number);

  bool operator==(const Redlock&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("setting", self.setting_);
    visit("options", self.options_);
    visit("state", self.state_);
    visit("unanswered", self.unanswered_);
    visit("granted", self.granted_);
    visit("refused", self.refused_);
    visit("asked_us", self.asked_us_);
    visit("attempt", self.attempt_);
    visit("node", self.node_);
    visit("waits_for", self.waits_for_);
    visit("job", self.job_);
    visit("outcome", self.outcome_);
    visit("rounds_done", self.rounds_done_);
  }

 private:
  enum class State : uint8_t {
    kIdle,
    kSet,
    kSetting,
    kCount,
    kUndo,
    kUndoing,
    kRest,
    kHeld,
    kRelease,
    kReleasing,
    kEnded
  };

  void on_start(TimeUs now, Outputs& out);
  void on_reply(const redis::Reply& reply, TimeUs now, Outputs& out);
  void on_deadline(DeadlineId id, Outputs& out);
  void on_resource(const ResourceReplied& reply, Outputs& out);
  void run_line(TimeUs now, Outputs& out);
  void count(TimeUs now, Outputs& out);
  void ask_all(const redis::Request& request, State next, Outputs& out);
  void delete_all(State next, Outputs& out);
  void let_go(Belief outcome);
  void give_up(Belief outcome, Outputs& out, std::string_view detail = {});
  void finish_round(Outputs& out);
  std::string value() const;

  Setting setting_;
  Options options_;
  State state_ = State::kIdle;
  int32_t unanswered_ = 0;
  int32_t granted_ = 0;  // masters that said OK; during a release, that deleted the key
  int32_t refused_ = 0;  // during a release: masters that no longer had the key
  TimeUs asked_us_ = 0;
  uint32_t attempt_ = 0;
  std::string node_;
  std::string waits_for_;
  Job job_;
  Belief outcome_ = Belief::kIdle;  // kIdle: it still wants the lock
  int32_t rounds_done_ = 0;
};

}  // namespace lockstep::recipes
