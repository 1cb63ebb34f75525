// The queues of a run with several locks, for the picture's grid.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "trace/snapshot.h"

namespace lockstep::locks {

struct Node {
  std::string path;
  std::string client;
  size_t place = 0;  ///< in its queue, from 0
  bool holds = false;
  std::string ahead = {};    ///< the path of the node that it waits for
  bool is_circular = false;  ///< that wait is part of a deadlock
};

/// What pictures and captions call a lock: its path without the parents that all the scenario's locks have in common.
std::string name_of(const scenario::Scenario& scenario, std::string_view path);

/// The queue of one lock.
std::vector<Node> nodes_of(const trace::Snapshot& snapshot, const scenario::Scenario& scenario,
                           const std::string& lock);

}  // namespace lockstep::locks
