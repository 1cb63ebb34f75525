// What one snapshot says about each client's ability to get on.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "scenario/scenario.h"
#include "trace/snapshot.h"
#include "trace/summary/server_reach.h"

namespace lockstep::trace {

/// It is trying to acquire a lock.
bool is_queued(const ClientRow& row);
/// It no longer uses its lock, whether or not it has released it.
bool has_walked_away(const ClientRow& row);
/// It has tried to open a ZooKeeper session, and no server has heard of it.
bool has_never_connected(const Snapshot& now, const std::string& id, const ClientRow& row);

/// The connections and watches of one snapshot, which must outlive it.
class ClientStates {
 public:
  /// With `needs_majority`, clients lock on a majority of independent Redis masters.
  ClientStates(const Snapshot& now, const scenario::Scenario& played, bool needs_majority);

  Service service() const { return reach_.service(); }

  /// A cut or held link keeps it from a lock service that is up.
  bool is_cut_off(const std::string& id, const ClientRow& row) const;
  /// It is cut off only because a server that it needs is cut off from the other servers too.
  bool has_isolated_server(const std::string& id, const ClientRow& row) const;
  /// A request to the database, or its reply, is on a cut or held link.
  bool awaits_database(const std::string& id) const { return awaiting_database_.contains(id); }
  /// A fault was done to the client itself and still lasts, so it is no surprise that it does not get on.
  bool is_victim(const std::string& id, const ClientRow& row) const;
  /// It waits, and the server has a watch for it.
  bool is_watching(const ClientRow& row) const;
  /// It watches a node that no client of the run has created.
  bool watches_unknown_node(const ClientRow& row) const { return watching_unknown_.contains(row.session); }
  /// An election may be under way or still to come. A minority that has crashed does not count.
  bool has_server_fault() const { return has_server_fault_; }

 private:
  using Names = std::set<std::string_view>;

  const Snapshot& now_;
  ServerReach reach_;
  std::set<std::pair<std::string_view, std::string_view>> broken_;  // client and server
  Names with_broken_link_;
  Names with_own_fault_;  // a broken link to a server that is not isolated
  Names awaiting_database_;
  Names watching_;          // sessions
  Names watching_unknown_;  // sessions
  bool has_server_fault_ = false;
};

}  // namespace lockstep::trace
