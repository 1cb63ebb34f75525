// What each Redis master of one replication group held, for a run in which a former master went on.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "trace/summary/summary.h"

namespace lockstep::trace {

/// The masters of a run with replicas.
struct Masters {
  std::vector<Overlap> overlaps;                         ///< of servers that were masters at the same time
  std::map<std::string, std::vector<Holding>> holdings;  ///< by server
};

/// Empty for a run without replicas.
Masters masters_in(const Trace& trace);

}  // namespace lockstep::trace
