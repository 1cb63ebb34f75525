// What somebody sees of a lock who only looks, as a trace: marked *sampled*, since between two looks more may have
// happened. Owners of nodes are its clients, called as their nodes tell; what they believe nobody knows.
#pragma once

#include <map>
#include <set>
#include <string>

#include "trace/trace.h"
#include "watch/lock_watch.h"

namespace lockstep::live {

/// A trace stores only children and is replayed by Lockstep's queue rule. True if that yields the same holders.
bool replays_same_holders(const LockQueue& queue);

/// The same nodes and sessions, in a trace that names no holder.
trace::Trace without_holders(const trace::Trace& seen);

class WatchTrace {
 public:
  explicit WatchTrace(const std::string& path);

  /// Notes what is different from the last look. `now_us` since the first.
  void see(const LockDirectory& directory, TimeUs now_us);
  /// Empty if nobody has been there.
  const trace::Trace& trace() const { return trace_; }

 private:
  const std::string& client_of(zk::SessionId session, const LockNode& node);
  void add(const std::string& name, const LockNode& node, TimeUs now_us);
  void remove(const std::string& path, TimeUs now_us);
  void tell(trace::EventKind kind, trace::EventData data, TimeUs now_us);

  trace::Trace trace_;
  trace::Snapshot now_;
  std::map<zk::SessionId, std::string> clients_;
  std::set<std::string> names_;
};

}  // namespace lockstep::live
