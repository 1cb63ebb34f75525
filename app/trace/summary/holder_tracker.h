// Follows the holders of one lock through a trace. It agrees with truth_of(), which sorts the whole queue on each call
// and is too slow to use after every event.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/summary/summary.h"

namespace lockstep::trace {

class HolderTracker {
 public:
  HolderTracker(std::string path, const Snapshot& now);

  /// Call for each znode that an event created, changed or deleted.
  void update_node(std::string_view path, const Snapshot& now);
  /// Records who holds the lock at `now`.
  void update_holders(const Snapshot& now);
  /// Records the Redis keys that expire after `now` and before `next_us`; no event marks that moment.
  void expire_keys(const Snapshot& now, TimeUs next_us);

  std::vector<Holding> take_holdings() { return std::move(holdings_); }

 private:
  std::vector<std::string> holders_at(const Snapshot& now) const;

  std::string path_;
  bool had_plain_node_ = false;                                   // a child without a sequence number
  std::map<std::pair<int32_t, std::string>, std::string> queue_;  // sessions by sequence number and node name
  std::map<std::string, size_t> open_;                            // indexes into holdings_, by client
  std::vector<Holding> holdings_;
};

}  // namespace lockstep::trace
