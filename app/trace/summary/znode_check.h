// The data invariant for a znode that several clients change.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "trace/summary/check_input.h"

namespace lockstep::trace {

/// A trace does not record a request's arguments, so this follows which of its planned changes each client publishes.
class ZnodeCheck {
 public:
  explicit ZnodeCheck(CheckInput input);

  /// False unless a client changes the data by an amount. Other data is only checked for unseen overwrites.
  bool applies() const { return applies_; }
  /// Call for each event in order.
  void read(int64_t index);

 private:
  /// The change that a client has sent last.
  struct Edit {
    size_t number = 0;          // among its planned changes
    int64_t read_version = -1;  // on which it is based
    bool is_applied = false;
  };

  /// The lock node that a console client has created by hand.
  struct LockNode {
    std::string path;
    bool is_gone = false;
  };

  void follow_lock_nodes(const Event& event);
  void read_line(const Event& line);
  void read_commit(const Event& commit, const ZnodeRow& node);

  CheckInput in_;
  bool has_editors_ = false;
  bool has_consoles_ = false;
  bool applies_ = false;
  std::map<std::string, LockNode> lock_nodes_;  // by client
  std::map<std::string, Edit> edits_;           // by client
  std::optional<int64_t> value_;                // of the znode; unset while it holds no number
  std::optional<int64_t> expected_;
  std::string last_writer_;
};

}  // namespace lockstep::trace
