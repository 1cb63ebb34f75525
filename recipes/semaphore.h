// The semaphore: a lock that several may hold at once, as Curator's InterProcessSemaphoreV2 and kazoo's Semaphore.
//
// Rules:
//   1. The data of the path's node says how many permits there are. A lease is an ephemeral sequential child; the first
//      ones, as many as there are permits, hold.
//   2. Whoever is released next is not known: any holder may leave first. A waiter that watched only the one before it
//      would sleep on while a permit is free; if all watched the list, each release would wake everybody.
//   3. So one at a time asks. The others queue at the gate, a fair lock at PATH/gate. Whoever has passed it creates its
//      lease, lists with a watch, and waits for a free permit; then it opens the gate to the next.
//   4. Each lease has the fair lock's rules for lost replies, lost connections, giving up and release.
//
//   ENTER -gate acquired-> CREATE -> LIST -> LOOK -a permit is free-> OPEN -gate released-> held -> RELEASE -> ended
//                                     ^          |none is
//                                     +- event - wait
//
// What it gives: never more first leases than permits, permits granted in the order of the gate, one waiter woken by a
// release. What it does not give: that who believes that it holds a permit does (pauses, partitions); and since several
// hold at once, no order among their writes: the resource can refuse who is late only if it knows each lease.
// Cost of a round (fair_lock.h says what the columns are):
//                       writes  reads  watches  in a row
//   a permit is free         4      2        1         4
//   it waits                 4      5        2         2
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "recipes/fair_lock.h"

namespace lockstep::recipes {

/// What those do who find no free permit. Only kAtGate is right.
enum class Crowd : uint8_t { kAtGate, kWatchAll, kWatchPredecessor };
constexpr auto words_of(Crowd) {
  return std::to_array<std::string_view>({"at_gate", "watch_all", "watch_predecessor"});
}

struct SemaphoreOptions {
  int32_t rounds = 1;             ///< how often to acquire and release
  TimeUs acquire_timeout_us = 0;  ///< of each acquire, gate included; 0: wait for ever
  AfterExpiry after_expiry = AfterExpiry::kStop;
  Crowd crowd = Crowd::kAtGate;
  ReportTimeout report_timeout = ReportTimeout::kAtDeadline;
  bool try_once = false;  ///< give up instead of waiting
  CallerBugs caller = {};

  bool operator==(const SemaphoreOptions&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("rounds", self.rounds);
    visit("acquire_timeout_us", self.acquire_timeout_us);
    visit("after_expiry", self.after_expiry);
    visit("crowd", self.crowd);
    visit("report_timeout", self.report_timeout);
    visit("try_once", self.try_once);
    CallerBugs::each_field(self.caller, visit);
  }
};

enum class SemaphoreLine : uint8_t {
  kNone = 0,
  kEnter = 1,
  kCreate = 2,
  kFind = 3,
  kList = 4,
  kLook = 5,
  kWait = 6,
  kOpen = 7,
  kWork = 8,
  kWrite = 9,
  kRelease = 10,
};

class Semaphore {
 public:
  using Options = SemaphoreOptions;
  static constexpr std::string_view kName = "semaphore";

  Semaphore() = default;
  explicit Semaphore(Setting setting, Options options = {}) : setting_(std::move(setting)), options_(options) {}

  void handle(const Input& input, TimeUs now, Outputs& out);

  bool ready() const { return gate_acts() || lease_acts(); }
  bool ended() const { return phase_ == Phase::kEnded; }
  SemaphoreLine line() const;
  Belief belief() const;
  /// The lease's czxid.
  int64_t token() const { return lease_.token(); }
  /// The lease, or before there is one, its place at the gate.
  const std::string& node() const { return phase_ == Phase::kGate ? gate_.front().node() : lease_.node(); }
  /// Relative to the path: "gate/…" while it waits there.
  const std::string& waits_for() const { return waits_for_; }
  bool works() const { return lease_.works(); }
  bool awaits(DeadlineId id) const { return lease_.awaits(id); }
  int32_t rounds_done() const { return rounds_done_; }
  Listing listing() const;
  /// "enter", "create", "find", "list", "look", "wait", "open", "work", "write", "release".
  static std::string_view line_id(int number);
  /// For the explorer; see state_reductions.cpp.
  void forget_what_is_shown();
  /// The seed of the GUIDs of its locks: 2 * round for the gate, and the next number for the lease.
  static uint64_t lock_seed(uint64_t guid_seed, int32_t number) {
    return hash_combine(guid_seed, static_cast<uint64_t>(number));
  }
  static std::string gate_of(const std::string& path) { return (path == "/" ? "" : path) + "/gate"; }

  bool operator==(const Semaphore&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("setting", self.setting_);
    visit("options", self.options_);
    visit("gate", self.gate_);
    visit("lease", self.lease_);
    visit("phase", self.phase_);
    visit("asked", self.asked_);
    visit("session", self.session_);
    visit("waits_for", self.waits_for_);
    visit("outcome", self.outcome_);
    visit("rounds_done", self.rounds_done_);
  }

 private:
  enum class Phase : uint8_t {
    kIdle,
    kGate,   // queueing at the gate
    kLease,  // through the gate, which it keeps closed; without a permit
    kHeld,   // it has one, or has given up; opens the gate if that is not done yet
    kEnded,
  };
  /// Whose request is under way.
  enum class Asked : uint8_t { kNobody, kGate, kLease };

  bool has_gate() const { return options_.crowd == Crowd::kAtGate; }
  bool gate_acts() const { return asked_ != Asked::kLease && !gate_.empty() && gate_.front().ready(); }
  bool lease_acts() const { return asked_ != Asked::kGate && !gate_acts() && lease_.ready(); }

  void on_session(const SessionChanged& change, TimeUs now, Outputs& out);
  void expire(const SessionChanged& change, TimeUs now, Outputs& out);
  void give_up(const Input& input, TimeUs now, Outputs& out);
  void tell_gate(const Input& input, TimeUs now, Outputs& out);
  void tell_lease(const Input& input, TimeUs now, Outputs& out);
  /// Passes from one phase to the next, if this one is over.
  void go_on(TimeUs now, Outputs& out);
  void begin_round(TimeUs now, Outputs& out);
  void ask_for_lease(TimeUs now, Outputs& out);
  std::string gate_path() const { return gate_of(setting_.path); }

  Setting setting_;
  Options options_;
  std::vector<FairLock> gate_;  // one while it queues there or keeps it closed, else none
  FairLock lease_;
  Phase phase_ = Phase::kIdle;
  Asked asked_ = Asked::kNobody;
  zk::SessionId session_ = 0;  // 0: not connected
  std::string waits_for_;
  Belief outcome_ = Belief::kIdle;
  int32_t rounds_done_ = 0;
};

}  // namespace lockstep::recipes
