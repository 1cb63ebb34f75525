#include "trace/summary/client_states.h"

#include <algorithm>

namespace lockstep::trace {

bool is_queued(const ClientRow& row) { return row.belief == Belief::kWaiting || row.belief == Belief::kAcquiring; }

bool has_walked_away(const ClientRow& row) {
  return row.call_site == CallSite::kNotReleased || row.call_site == CallSite::kOtherThread ||
         row.belief == Belief::kReleased || row.belief == Belief::kTimedOut || row.belief == Belief::kCancelled ||
         row.belief == Belief::kFailed || (row.belief == Belief::kLost && row.line == 0);
}

bool has_never_connected(const Snapshot& now, const std::string& id, const ClientRow& row) {
  const bool by_redis = !now.servers.empty() && is_redis(now.servers.begin()->second.role);
  const bool has_tried = row.connection == Connection::kConnecting || row.connection == Connection::kExpired;
  return !by_redis && has_tried && !now.sessions.contains(id + "#1");
}

ClientStates::ClientStates(const Snapshot& now, const scenario::Scenario& played, bool needs_majority)
    : now_(now), reach_(now, played, needs_majority) {
  for (const auto& [id, server] : now.servers) {
    const bool serves = server.process == Process::kRunning && server.serving;
    if (!serves && (server.process != Process::kCrashed || service() != Service::kUp)) has_server_fault_ = true;
  }
  for (const auto& [id, link] : now.links) {
    if (!link.cut && !link.held) continue;
    const bool from_server = now.servers.contains(link.from);
    const bool to_server = now.servers.contains(link.to);
    if (from_server && to_server) has_server_fault_ = true;
    if (from_server == to_server) continue;
    const std::string& client = from_server ? link.to : link.from;
    const std::string& server = from_server ? link.from : link.to;
    broken_.emplace(client, server);
    with_broken_link_.insert(client);
    if (!reach_.is_isolated(server)) with_own_fault_.insert(client);
  }
  for (const auto& [number, message] : now.messages) {
    const LinkRow* link = find(now.links, message.link);
    if (link == nullptr || (!link->cut && !link->held)) continue;
    if (now.resources.contains(link->to)) awaiting_database_.insert(link->from);
    if (now.resources.contains(link->from)) awaiting_database_.insert(link->to);
  }
  for (const auto& [id, watch] : now.watches) {
    watching_.insert(watch.session);
    if (find(now.znodes, watch.path) == nullptr) watching_unknown_.insert(watch.session);
  }
}

bool ClientStates::is_cut_off(const std::string& id, const ClientRow& row) const {
  if (service() != Service::kUp || !with_broken_link_.contains(id)) return false;
  const bool has_broken_connection = broken_.contains({id, row.server});
  if (!is_redis(now_.servers.begin()->second.role))
    return has_broken_connection || row.connection != Connection::kConnected;
  int64_t masters = 0;
  int64_t running = 0;
  int64_t reachable = 0;
  for (const auto& [name, server] : now_.servers) {
    if (server.role != ServerRole::kMaster || server.leader != name) continue;
    ++masters;
    if (server.process == Process::kRunning) ++running;
    if (server.process == Process::kRunning && !broken_.contains({id, name})) ++reachable;
  }
  return reachable < running && 2 * reachable <= masters;
}

bool ClientStates::has_isolated_server(const std::string& id, const ClientRow& row) const {
  if (with_own_fault_.contains(id) || !is_cut_off(id, row)) return false;
  return is_redis(now_.servers.begin()->second.role) || broken_.contains({id, row.server});
}

bool ClientStates::is_watching(const ClientRow& row) const {
  return row.belief == Belief::kWaiting && row.connection == Connection::kConnected && watching_.contains(row.session);
}

bool ClientStates::is_victim(const std::string& id, const ClientRow& row) const {
  return row.process != Process::kRunning || (with_own_fault_.contains(id) && is_cut_off(id, row)) ||
         awaits_database(id);
}

}  // namespace lockstep::trace
