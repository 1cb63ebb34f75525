// What real servers hold of the lock, asked one by one once a storm is over.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "chaos/checks.h"
#include "recipes/zookeeper.h"

namespace lockstep::chaos {

struct Holdings {
  std::string server = {};                     ///< "127.0.0.1:41234"
  std::string trouble = {};                    ///< why it has not told; empty: it has
  zk::Stat lock = {};                          ///< of the lock's path: counts every node that there ever was below it
  std::map<std::string, zk::Stat> nodes = {};  ///< those that are there, by name
};

/// Asks the server itself, after it has caught up with the leader.
Holdings holdings_of(const std::string& server, const std::string& lock_path);

/// All servers hold the same, and it is what the trace tells as the truth.
std::vector<Violation> judge(const std::vector<Holdings>& servers, const trace::Trace& trace);

/// Every server answered and a majority agrees with the trace, but not all: ZooKeeper itself is inconsistent.
bool minority_diverged(const std::vector<Holdings>& servers, const trace::Trace& trace);

}  // namespace lockstep::chaos
