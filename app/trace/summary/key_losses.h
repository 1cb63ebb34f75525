// Finds out how a Redis client lost its key, which explains a later conflict.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "trace/summary/check_input.h"

namespace lockstep::trace {

/// Follows the clients' keys on the running masters, and remembers why each went without being released.
class KeyLosses {
 public:
  explicit KeyLosses(CheckInput input) : in_(input) {}

  /// Call for each event in order.
  void read(int64_t index);
  /// Of the latest loss among these clients. Cause::kLeaseLost if the trace shows none.
  Cause cause_among(const std::vector<std::string>& clients) const;

 private:
  /// A client's key on one master.
  struct Key {
    std::string server;
    std::string owner;
    bool clock_has_jumped = false;
  };
  /// Why and when a key went.
  struct Loss {
    Cause cause = Cause::kLeaseLost;
    int64_t event = kNoEvent;
  };

  bool is_running_master(const std::string& server) const;
  bool is_latest(const KeyRow& row) const;
  void read_promotion(const std::string& master, int64_t index);
  void record_loss(const Key& key, const Event& event);

  CheckInput in_;
  std::map<std::string, Key> keys_;            // by row
  std::map<std::string, std::string> values_;  // by client, of its latest key; a replica may still have an earlier one
  std::map<std::string, Loss> losses_;         // by client, until its next grant or release
};

}  // namespace lockstep::trace
