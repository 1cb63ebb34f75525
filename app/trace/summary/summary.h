// What a run amounts to: holders, overlaps, stale writes and waiters.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "trace/summary/incidents.h"
#include "trace/trace.h"

namespace lockstep::trace {

struct Period {
  TimeUs from_us = 0;
  std::optional<TimeUs> to_us = {};  ///< unset: until the end of the trace
};

/// A client held the lock according to the servers.
struct Holding {
  std::string client;
  Period period;
};

/// More clients at once than the lock allows.
struct Overlap {
  std::set<std::string, ShorterFirst> clients;  ///< all that took part
  Period period;
};

struct LockSummary {
  std::vector<Holding> holdings;
  std::vector<Overlap> holder_overlaps;           ///< of clients that thought they held the lock
  std::vector<Overlap> worker_overlaps;           ///< of clients in the critical section
  std::optional<TimeUs> no_leader_since_us = {};  ///< of an election in which no client leads at the end
};

struct Summary {
  std::map<std::string, LockSummary> locks;  ///< by path
  std::vector<Event> stale_writes;
  Table<TimeUs> waiting_since;  ///< the clients that are still trying to acquire at the end
  Incidents incidents;
};

Summary summarize(const Trace& trace);

}  // namespace lockstep::trace
