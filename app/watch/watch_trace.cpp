#include "watch/watch_trace.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "live/system/client_name.h"
#include "live/system/printable.h"
#include "recipes/paths.h"
#include "recipes/queue.h"

namespace lockstep::live {
namespace {

using trace::EventKind;

constexpr const char* kServer = "zk1";
constexpr size_t kDataCharacters = 256;

trace::Header header_of(const std::string& path) {
  trace::Header header = {.source = trace::Source::kSampled};
  header.scenario.name = "watch";
  header.scenario.servers = {{kServer}};
  header.scenario.lock_path = path;
  return header;
}

std::string row_of(const std::string& client) { return client + "#1"; }

}  // namespace

bool replays_same_holders(const LockQueue& queue) {
  std::vector<std::string> names;
  for (const Place& place : queue.places) {
    int32_t number = 0;
    if (!place.name.starts_with('/') && zk::sequence_of(place.name, number)) {
      names.push_back(place.name);
    } else if (place.state == PlaceState::kHolds) {
      return false;
    }
  }
  return queue.unknown == 0 && recipes::holders_in(names) == queue.holders;
}

trace::Trace without_holders(const trace::Trace& seen) {
  trace::Header header = seen.header();
  // Only a client with a lock recipe is taken for a holder.
  for (scenario::ClientSpec& client : header.scenario.clients) client.options = recipes::ConsoleOptions();
  trace::Cursor cursor(seen);
  trace::Trace copy(std::move(header), cursor.snapshot());
  for (int64_t index = 0; index < seen.size(); ++index) {
    cursor.seek(index);
    copy.append(seen.event(index), cursor.snapshot());
  }
  return copy;
}

WatchTrace::WatchTrace(const std::string& path) : trace_(header_of(path), {}) {
  now_.servers[kServer] = {};
  now_.znodes[path] = {};
}

/// By its node's data, as far as that can be a name; else by its number here.
const std::string& WatchTrace::client_of(zk::SessionId session, const LockNode& node) {
  const auto [found, is_new] = clients_.try_emplace(session);
  if (!is_new) return found->second;
  std::string name = node.data ? id_of(*node.data) : "";
  if (!is_valid_name(name) || !scenario::is_valid_id(name)) name = "client" + std::to_string(clients_.size());
  const std::string wanted = name;
  for (int number = 2; !names_.insert(name).second; ++number) name = wanted + "_" + std::to_string(number);
  trace_.welcome({.id = name});
  return found->second = name;
}

void WatchTrace::tell(EventKind kind, trace::EventData data, TimeUs now_us) {
  now_.servers[kServer].zxid = std::max(now_.servers[kServer].zxid, data.zxid);
  now_.znodes.begin()->second.stat.num_children = static_cast<int32_t>(now_.znodes.size()) - 1;
  now_us = std::max(now_us, trace_.empty() ? 0 : trace_.time_at(trace_.size() - 1));
  now_.time_us = now_us;
  trace_.append({.time_us = now_us, .lane = kServer, .kind = kind, .data = std::move(data)}, now_);
}

void WatchTrace::add(const std::string& name, const LockNode& node, TimeUs now_us) {
  const std::string path = now_.znodes.begin()->first + "/" + name;
  const zk::SessionId session = node.stat->ephemeral_owner;
  trace::EventData data = {.what = "create", .path = path, .zxid = node.stat->czxid};
  trace::ZnodeRow row = {.data = printable(node.data.value_or(""), kDataCharacters), .stat = *node.stat};
  if (session != 0) {
    const std::string& client = client_of(session, node);
    row.owner = data.session = row_of(client);
    data.peer = client;
    now_.sessions[row.owner] = {.client = client, .session_id = session, .expires_us = -1, .server = kServer};
    now_.clients[client] = {.process = trace::Process::kRunning,
                            .process_since_us = now_us,
                            .connection = trace::Connection::kConnected,
                            .belief = trace::Belief::kUntold,
                            .node = path,
                            .session = row.owner,
                            .server = kServer};
  }
  now_.znodes[path] = std::move(row);
  tell(EventKind::kCommitted, std::move(data), now_us);
}

/// Who looks on cannot tell why.
void WatchTrace::remove(const std::string& path, TimeUs now_us) {
  trace::EventData data = {.what = "vanish", .path = path};
  const auto node = now_.znodes.find(path);
  if (const trace::SessionRow* session = trace::find(now_.sessions, node->second.owner))
    now_.clients[session->client].node.clear();
  now_.znodes.erase(node);
  tell(EventKind::kCommitted, std::move(data), now_us);
}

void WatchTrace::see(const LockDirectory& directory, TimeUs now_us) {
  std::vector<std::string> gone;
  for (const auto& [path, row] : now_.znodes) {
    if (path == directory.path) continue;
    const auto node = directory.nodes.find(std::string(zk::name_in(path)));
    // A different creation time means that another node has taken the name.
    if (node == directory.nodes.end() || node->second.stat.value_or(row.stat).ctime != row.stat.ctime)
      gone.push_back(path);
  }
  for (const std::string& path : gone) remove(path, now_us);
  std::vector<std::pair<zk::Zxid, std::string>> come;
  for (const auto& [name, node] : directory.nodes) {
    if (name.starts_with('/')) continue;
    if (node.stat && now_.znodes.count(directory.path + "/" + name) == 0) come.emplace_back(node.stat->czxid, name);
  }
  std::sort(come.begin(), come.end());
  for (const auto& [zxid, name] : come) add(name, directory.nodes.at(name), now_us);
}

}  // namespace lockstep::live
