// The third invariant: every client with work left can still get on, and no lock is left behind.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "trace/summary/blockage.h"

namespace lockstep::trace {

/// When the judge looks at a whole snapshot.
enum class Look : uint8_t {
  kWithinMoment,  ///< more may happen at the same time, so no violation begins here
  kBetweenMoments,
  kAtEnd,
};

/// Measures how long each client has gone without getting on and without a good reason to wait. A client that is late
/// is a risk, and a violation once every timeout that could help it has passed.
class ProgressCheck {
 public:
  explicit ProgressCheck(CheckInput input);

  /// False for samples of a server, which do not say who is waiting.
  bool applies() const;
  /// Call for each event in order. True if a client has reached another stage or has begun to wait for something,
  /// after which the run may be quiet for a long time.
  bool read(int64_t index);
  void look(const Truth& truth, Look kind, TimeUs now_us, int64_t index);
  /// See Judge::has_victim().
  bool has_victim(int64_t position) const;
  /// See Judge::last_advance_of().
  TimeUs last_advance_of(const std::string& client) const;

 private:
  /// A waiter has been overtaken once another client has got the lock this often during its wait.
  static constexpr size_t kOvertakingGrants = 3;

  /// What changes when a client gets on. Asking again and waiting again change nothing.
  struct Stage {
    Process process = Process::kNotStarted;
    Belief belief = Belief::kIdle;
    CallSite call_site = CallSite::kNone;
    int64_t token = -1;
    int32_t rounds_done = 0;
    int32_t writes_sent = 0;
    int32_t locks_held = 0;
    int32_t command = 0;  // of a console
    bool works = false;
    bool has_ended = false;  // after losing its lock

    bool operator==(const Stage&) const = default;
  };
  /// When a client last did something.
  struct Clock {
    Stage stage;
    TimeUs advanced_us = 0;                                  // its stage changed
    std::array<TimeUs, kOvertakingGrants> acquired_us = {};  // it last got the lock, newest first
    TimeUs alert_us = 0;                                     // its application took a step, or it had a watch
    TimeUs excused_us = 0;  // it was last seen waiting for a lock that is really in use
    TimeUs victim_us = 0;   // it was last seen paused or cut off
    TimeUs since_us = 0;    // from when it counts as not getting on, as of the last look
    std::string waits_for;
    bool may_leave = false;  // it was told to stop waiting, or has finished its only job meanwhile
    Findings::Open starving;
    Findings::Open gave_up;
  };
  /// When a lock last changed hands.
  struct Handover {
    std::vector<std::string> holders;
    TimeUs time_us = 0;
    TimeUs overtaken_us = 0;  // a client that has waited since before this time has been overtaken
  };
  using Locks = std::set<const Truth*>;

  void read_fault(const Event& event);
  void read_grant(const std::string& id, Clock& clock, TimeUs now_us);
  bool read_clients(int64_t index);
  bool may_await_database(int64_t index) const;
  bool has_work_left(const std::string& id, const ClientRow& row) const;
  TimeUs allowance_of(const std::string& id, const ClientRow& row) const;
  TimeUs last_advance(const ClientPlan& plan, const ClientRow& row, const Clock& clock) const;
  bool is_at_work(const Situation& situation, const std::string& id) const;
  bool will_notice_its_turn(const Situation& situation, const std::string& id) const;
  bool is_in_use(const Situation& situation, const Truth& lock, const Locks& in_use) const;
  Locks locks_in_use(const Situation& situation) const;
  void measure(Situation& situation);
  void follow_overtaken(const Situation& situation, int64_t index);
  TimeUs expiry_time(const Situation& situation, const Blockage& blockage) const;
  TimeUs time_to_give_up(const std::string& id, bool counts_retries) const;
  bool is_violation(const Situation& situation, const Blockage& blockage, Look kind) const;

  CheckInput in_;
  TimeUs allowance_us_ = 0;  // for a handover, or any other step that needs no other client
  TimeUs longest_work_us_ = 0;
  std::map<std::string, Clock> clocks_;
  std::map<std::string, Handover> handovers_;  // by lock
  TimeUs task_changed_us_ = 0;
  TimeUs disturbed_us_ = 0;  // the last fault or recovery
  bool has_had_link_fault_ = false;
  size_t starvations_ = 0;
  std::optional<Harm> blocked_by_;
  TimeUs blocked_us_ = 0;                // since when there has been that blockage
  std::vector<int64_t> victim_changes_;  // the events at which has_victim() changes
  Findings::Open harm_;
  Findings::Open risk_;
  Findings::Open overtaken_;
};

}  // namespace lockstep::trace
