// Where on somebody's servers there are locks, by the names of nodes. It only lists children, and asks
// some nodes whose they are, at the pace of lock_watch.h; it stops where there are too many.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "watch/lock_watch.h"

namespace lockstep::live {

constexpr size_t kPathsReadMax = 200'000;

struct SearchOptions {
  size_t paths_max = kPathsReadMax;
  /// Called between batches, with the number of paths listed so far and of those known to remain.
  std::function<void(size_t scanned, size_t remaining)> on_progress = {};
};

struct FoundLock {
  std::string path = {};
  LockQueue queue = {};  ///< by the names alone
};

struct LockTree {
  std::vector<FoundLock> locks = {};        ///< in the order of their paths
  bool whole = true;                        ///< false if `truncated`, or if any path is `denied`
  bool truncated = false;                   ///< the search stopped at SearchOptions::paths_max
  std::set<std::string> denied = {};        ///< subtrees that ACLs hide
  std::set<std::string> unrecognized = {};  ///< directories with ephemeral nodes in no known layout
  size_t unscanned = 0;                     ///< if `truncated`: paths that were seen but not listed
  std::vector<watch::Deadlock> deadlocks = {};
};

/// Below the chroot, if there is one. A problem if no server answers, or refuses the credentials.
scenario::Result<LockTree> find_locks(const LockWatchOptions& options, const SearchOptions& search = {});

}  // namespace lockstep::live
