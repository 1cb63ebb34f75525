#include "trace/locks.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <string>

namespace lockstep::trace {

bool has_own_locks(const Snapshot& snapshot) {
  return std::any_of(snapshot.clients.begin(), snapshot.clients.end(),
                     [](const auto& client) { return !client.second.locks.empty(); });
}

std::set<std::string_view> own_locks_in(const Snapshot& snapshot) {
  std::set<std::string_view> paths;
  for (const auto& [id, client] : snapshot.clients) {
    if (client.locks.empty()) continue;
    for (const std::string_view path : locks_of(client, {})) paths.insert(path);
  }
  return paths;
}

std::vector<std::string_view> locks_of(const ClientRow& client, std::string_view lock_path) {
  if (client.locks.empty()) return {lock_path};
  std::vector<std::string_view> paths;
  for (std::string_view rest = client.locks; !rest.empty();) {
    paths.push_back(rest.substr(0, rest.find('\n')));
    rest.remove_prefix(std::min(rest.size(), paths.back().size() + 1));
  }
  return paths;
}

std::string_view current_lock_of(const ClientRow& client, std::string_view lock_path) {
  if (client.locks.empty()) return lock_path;
  const std::vector<std::string_view> paths = locks_of(client, lock_path);
  const std::string_view parent = std::string_view(client.node).substr(0, client.node.rfind('/'));
  if (std::find(paths.begin(), paths.end(), parent) != paths.end()) return parent;
  return paths[std::min(static_cast<size_t>(client.locks_held), paths.size() - 1)];
}

bool takes_lock(const ClientRow& client, std::string_view lock, std::string_view lock_path) {
  if (client.locks.empty()) return lock == lock_path;
  const std::vector<std::string_view> paths = locks_of(client, lock_path);
  return std::find(paths.begin(), paths.end(), lock) != paths.end();
}

bool believes_to_hold(const ClientRow& client, std::string_view lock, std::string_view lock_path) {
  if (believes_to_hold(client)) return takes_lock(client, lock, lock_path);
  if (client.locks_held <= 0 || client.process == Process::kCrashed) return false;
  const std::vector<std::string_view> paths = locks_of(client, lock_path);
  const auto found = std::find(paths.begin(), paths.end(), lock);
  return found != paths.end() && found - paths.begin() < client.locks_held;
}

const Truth& truth_for(const Truth& truth, std::string_view lock) {
  for (const Truth& other : truth.others) {
    if (other.lock_path == lock) return other;
  }
  return truth;  // NOLINT(bugprone-return-const-ref-from-parameter): the result is always a part of the argument.
}

const Truth& truth_for(const Truth& truth, const ClientRow& client) {
  return truth_for(truth, current_lock_of(client, truth.lock_path));
}

bool holds_all(const Truth& truth, std::string_view id, const ClientRow& client) {
  if (client.locks.empty()) return holds_in(truth, id);
  const std::vector<std::string_view> paths = locks_of(client, truth.lock_path);
  return std::all_of(paths.begin(), paths.end(),
                     [&](std::string_view lock) { return holds_in(truth_for(truth, lock), id); });
}

void count_per_lock(Snapshot& after, const Event& event, std::string_view lock_path) {
  Counters& counters = after.counters;
  const Counters before = counters;
  count(counters, event);
  counters.believers_max = before.believers_max;
  counters.grants_out_of_order = before.grants_out_of_order;
  const bool is_grant = event.kind == EventKind::kAcquired;
  // A caller that ignores a timeout thinks it holds the lock too.
  if (!is_grant && event.kind != EventKind::kConfirmed && event.kind != EventKind::kTimedOut) return;
  std::string_view granted = event.data.path;
  if (event.data.what != recipes::kOneOfSeveral) granted = granted.substr(0, granted.rfind('/'));
  std::map<std::string_view, int64_t> believers;
  bool is_out_of_order = false;
  for (const auto& [id, client] : after.clients) {
    if (client.token <= event.data.token && client.locks_held == 0 && !believes_to_hold(client)) continue;
    const std::vector<std::string_view> paths = locks_of(client, lock_path);
    for (const std::string_view lock : paths) {
      if (!believes_to_hold(client, lock, lock_path)) continue;
      counters.believers_max = std::max(counters.believers_max, ++believers[lock]);
    }
    if (*std::min_element(paths.begin(), paths.end()) == granted && client.token > event.data.token)
      is_out_of_order = true;
  }
  if (is_grant && is_out_of_order) ++counters.grants_out_of_order;
}

}  // namespace lockstep::trace
