// Explains why the database accepted a wrong write, or rejected a valid one.
#pragma once

#include <map>
#include <set>
#include <string>

#include "trace/summary/check_input.h"

namespace lockstep::trace {

/// Follows the tokens that are granted, to tell a missing, repeated, unordered and late token apart.
class WriteCauses {
 public:
  explicit WriteCauses(CheckInput input) : in_(input) {}

  /// Call for each event in order.
  void read(int64_t index);
  /// Call for each accepted write, after asking for its cause.
  void remember(const Event& write);

  /// `write` has overwritten the previous one.
  Cause of_lost_update(const Event& write) const;
  Cause of_stale(const Event& write) const;
  Cause of_rejected(const Event& write) const;

 private:
  /// The first grant of one token.
  struct Grant {
    int64_t event = kNoEvent;
    std::string client;
    Cause repeated = Cause::kUnknown;  // why another client got the same token
  };

  void read_grant(const Event& grant);
  void read_handover(const std::string& next_holder);
  /// `stale` had lost its lock. `other` is the write that it conflicts with, or only the newest token.
  Cause why_not_fenced(const EventData& stale, const EventData& other, RegisterRule rule) const;
  /// The bug that lets the client write now without ever having held the lock; kUnknown if there is none.
  Cause why_never_held(const std::string& client) const;
  Cause fault_in_tokens(int64_t one, int64_t other) const;
  RegisterRule rule_for(const Event& write) const;

  CheckInput in_;
  std::map<int64_t, Grant> grants_;  // by token
  int64_t latest_token_ = -1;
  std::string latest_holder_;
  std::set<std::string> overtaken_;  // lost their lock before their code released it
  bool has_failed_over_ = false;
  EventData previous_;
  Cause previous_bug_ = Cause::kUnknown;                                  // see why_never_held()
  scenario::RegisterRule previous_rule_ = scenario::RegisterRule::kNone;  // that has let it through
  int64_t highest_token_ = -1;                                            // of the accepted writes
};

}  // namespace lockstep::trace
