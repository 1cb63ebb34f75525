// The single-node lock: the client that creates the ephemeral znode PATH/lock holds the lock.
//
// Rules:
//   1. Create the node. On success the lock is held, and the node's czxid is the fencing token.
//   2. On NodeExists, read the node with a watch. If this session owns it, an earlier create succeeded and its reply was
//      lost, so the lock is held. Otherwise wait, and try again after any notification or reconnect.
//   3. A disconnected holder starts no writes. After reconnecting it verifies that it still owns the node.
//   4. Every holder uses the same path, so a delete with an unknown outcome is retried only after a sync and an owner
//      check. A client that gives up during a request cleans up the same way.
//
// It provides mutual exclusion among live sessions. It is not fair, and each release wakes every waiter.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "recipes/call_site.h"
#include "recipes/giving_up.h"
#include "recipes/listing.h"
#include "recipes/setting.h"

namespace lockstep::recipes {

struct SingleNodeLockOptions {
  int32_t rounds = 1;             ///< how many times to acquire and release
  TimeUs acquire_timeout_us = 0;  ///< 0: wait forever

  // Bugs.
  bool skip_owner_check = false;      ///< breaks rule 2: a client can wait for its own node
  bool retry_delete_blindly = false;  ///< breaks rule 4: a client can delete the next holder's node

  ReportTimeout report_timeout = ReportTimeout::kAtDeadline;
  bool try_once = false;  ///< give up instead of waiting
  /// Bug: recognizes its node by the client id in its data, which a restarted process shares with the old one.
  bool adopt_by_client_id = false;
  CallerBugs caller = {};

  bool operator==(const SingleNodeLockOptions&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("rounds", self.rounds);
    visit("acquire_timeout_us", self.acquire_timeout_us);
    visit("skip_owner_check", self.skip_owner_check);
    visit("retry_delete_blindly", self.retry_delete_blindly);
    visit("report_timeout", self.report_timeout);
    visit("try_once", self.try_once);
    visit("adopt_by_client_id", self.adopt_by_client_id);
    CallerBugs::each_field(self.caller, visit);
  }
};

enum class SingleNodeLockLine : uint8_t { kNone, kCreate, kWatch, kWait, kWork, kWrite, kRelease, kVerify };

class SingleNodeLock {
 public:
  using Options = SingleNodeLockOptions;
  static constexpr std::string_view kName = "single_node_lock";
  /// The lock node's name below the lock path.
  static constexpr std::string_view kNodeName = "lock";

  SingleNodeLock() = default;
  explicit SingleNodeLock(const Setting& setting, Options options = {});

  void handle(const Input& input, TimeUs now, Outputs& out);

  bool ready() const;
  bool ended() const { return state_ == State::kEnded; }
  SingleNodeLockLine line() const;
  Belief belief() const { return belief_; }
  int64_t token() const { return token_; }
  const std::string& node() const { return node_; }
  const std::string& waits_for() const { return waits_for_; }
  bool works() const { return belief_ == Belief::kHolding && job_.works(); }
  bool awaits(DeadlineId id) const { return job_.awaits(id); }
  int32_t rounds_done() const { return rounds_done_; }
  Listing listing() const;
  /// "create", "watch", "wait", "work", "write", "release", "verify".
  static std::string_view line_id(int number);

  bool operator==(const SingleNodeLock&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("path", self.path_);
    visit("data", self.data_);
    visit("plan", self.plan_);
    visit("options", self.options_);
    visit("state", self.state_);
    visit("pending", self.pending_);
    visit("belief", self.belief_);
    visit("outcome", self.outcome_);
    visit("connected", self.connected_);
    visit("woken", self.woken_);
    visit("may_have_deleted", self.may_have_deleted_);
    visit("session", self.session_);
    visit("node", self.node_);
    visit("waits_for", self.waits_for_);
    visit("missing_parent", self.missing_parent_);
    visit("token", self.token_);
    visit("job", self.job_);
    visit("rounds_done", self.rounds_done_);
  }

 private:
  enum class State : uint8_t { kIdle, kParent, kCreate, kWatch, kWait, kHeld, kRelease, kSync, kVerify, kEnded };
  /// Whether a request is outstanding, and whether its reply still matters.
  enum class Pending : uint8_t { kNone, kWanted, kObsolete };

  void on_session(const SessionChanged& change, TimeUs now, Outputs& out);
  void on_reply(const zk::Reply& reply, TimeUs now, Outputs& out);
  void after_create(const zk::Reply& reply, Outputs& out);
  void after_watch(const zk::Reply& reply, TimeUs now, Outputs& out);
  void after_verify(const zk::Reply& reply, TimeUs now, Outputs& out);
  void run_line(TimeUs now, Outputs& out);
  zk::Request next_request() const;

  void enter(State state, Belief belief);
  void begin_round(TimeUs now, Outputs& out);
  void wake();
  void grant(zk::Zxid czxid, Outputs& out);
  void release();
  void lose(Outputs& out);
  void give_up(Belief outcome, TimeUs now, Outputs& out);
  void fail(zk::Error error, Outputs& out);
  void finish_round(TimeUs now, Outputs& out);
  void finish_without_node(zk::Error error, TimeUs now, Outputs& out);
  bool is_own(const zk::Reply& read) const;
  bool granted() const { return belief_ == Belief::kHolding || belief_ == Belief::kSuspended; }
  bool acquiring() const { return belief_ == Belief::kAcquiring || belief_ == Belief::kWaiting; }

  std::string path_;  // of the lock node
  std::string data_;  // with adopt_by_client_id
  JobPlan plan_;
  Options options_;
  State state_ = State::kIdle;
  Pending pending_ = Pending::kNone;
  Belief belief_ = Belief::kIdle;
  Belief outcome_ = Belief::kIdle;  // how this round ends once the node is gone
  bool connected_ = false;
  bool woken_ = false;             // a notification arrived before the reply to the read
  bool may_have_deleted_ = false;  // an earlier delete of this release had an unknown outcome
  zk::SessionId session_ = 0;
  std::string node_;
  std::string waits_for_;
  std::string missing_parent_;
  int64_t token_ = -1;
  Job job_;
  int32_t rounds_done_ = 0;
};

}  // namespace lockstep::recipes
