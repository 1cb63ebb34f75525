#include "trace/troubles.h"

#include <algorithm>

#include "scenario/actions.h"

namespace lockstep::trace {
namespace {

bool is_link_cut(const Snapshot& now, const std::string& from, const std::string& to) {
  const LinkRow* link = find(now.links, scenario::one_way_link(from, to));
  return link != nullptr && link->cut;
}

/// A link that is held does no harm until a message waits on it.
bool holds_message(const Snapshot& now, const std::string& from, const std::string& to) {
  const std::string id = scenario::one_way_link(from, to);
  const LinkRow* link = find(now.links, id);
  return link != nullptr && link->held && std::any_of(now.messages.begin(), now.messages.end(), [&](const auto& entry) {
           return entry.second.link == id;
         });
}

Trouble trouble_between(const Snapshot& now, const std::string& one, const std::string& peer) {
  if (is_link_cut(now, one, peer)) return Trouble::kCutOff;
  if (is_link_cut(now, peer, one)) return Trouble::kRepliesLost;
  return holds_message(now, one, peer) || holds_message(now, peer, one) ? Trouble::kDelayed : Trouble::kNone;
}

/// That of its own server, or else one that it has with every server.
Trouble service_trouble(const Snapshot& now, const std::string& client, const ClientRow& row) {
  if (row.connection == Connection::kConnected && !row.server.empty()) return trouble_between(now, client, row.server);
  Trouble common = Trouble::kNone;
  for (const auto& [id, server] : now.servers) {
    common = trouble_between(now, client, id);
    if (common == Trouble::kNone) break;
  }
  return common;
}

}  // namespace

Trouble process_trouble(Process process) {
  switch (process) {
    case Process::kCrashed: return Trouble::kCrashed;
    case Process::kPaused: return Trouble::kPaused;
    case Process::kHung: return Trouble::kHung;
    case Process::kNotStarted:
    case Process::kRunning: break;
  }
  return Trouble::kNone;
}

Trouble trouble_of(const Snapshot& now, const std::string& client, const ClientRow& row) {
  if (const Trouble own = process_trouble(row.process); own != Trouble::kNone) return own;
  if (const Trouble service = service_trouble(now, client, row); service != Trouble::kNone) return service;
  for (const auto& [id, resource] : now.resources) {
    if (is_link_cut(now, client, id)) return Trouble::kCutOffFromResource;
    if (holds_message(now, client, id)) return Trouble::kWriteDelayed;
    if (const Trouble replies = trouble_between(now, client, id); replies != Trouble::kNone) return replies;
  }
  return Trouble::kNone;
}

Trouble trouble_of(const Snapshot& now, const std::string& server, const ServerRow& row) {
  if (const Trouble own = process_trouble(row.process); own != Trouble::kNone) return own;
  size_t lost = 0;
  for (const auto& [id, other] : now.servers) {
    if (is_link_cut(now, server, id) || is_link_cut(now, id, server)) ++lost;
  }
  const bool has_majority = 2 * (now.servers.size() - lost) > now.servers.size();
  return has_majority ? Trouble::kNone : Trouble::kCutOff;
}

Connection known_connection(const ClientRow& row) {
  const bool is_first = row.connection == Connection::kConnecting && row.session.empty();
  const bool is_over = row.process == Process::kCrashed || row.connection == Connection::kClosed;
  return is_first || is_over ? Connection::kNone : row.connection;
}

bool has_delayed_write(const Snapshot& now, const std::string& client) {
  return std::any_of(now.resources.begin(), now.resources.end(),
                     [&](const auto& resource) { return holds_message(now, client, resource.first); });
}

}  // namespace lockstep::trace
