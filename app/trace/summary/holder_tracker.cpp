#include <set>

#include "recipes/queue.h"
#include "trace/facts.h"
#include "trace/summary/holder_tracker.h"

namespace lockstep::trace {

HolderTracker::HolderTracker(std::string path, const Snapshot& now) : path_(std::move(path)) {
  for (const auto& [node, row] : now.znodes) update_node(node, now);
  update_holders(now);
}

void HolderTracker::update_node(std::string_view path, const Snapshot& now) {
  std::pair<int32_t, std::string> key(0, zk::name_in(path));
  if (path == "/" || zk::parent_of(path) != path_) return;
  if (!zk::sequence_of(key.second, key.first)) {
    had_plain_node_ = true;
  } else if (const ZnodeRow* node = find(now.znodes, path)) {
    queue_[key] = node->owner;
  } else {
    queue_.erase(key);
  }
}

std::vector<std::string> HolderTracker::holders_at(const Snapshot& now) const {
  // Single-node and Redis locks.
  if (queue_.empty() && (had_plain_node_ || !now.keys.empty())) return truth_of(now, path_).holders;
  const ZnodeRow* parent = find(now.znodes, path_);
  const int32_t permits = parent == nullptr ? 1 : recipes::permits_in(parent->data);
  std::vector<std::string> holders;
  bool only_readers = permits == 1;
  int32_t place = 0;
  for (const auto& [key, owner] : queue_) {
    only_readers = only_readers && recipes::is_reader(key.second);
    if (place++ >= permits && !only_readers) break;
    const SessionRow* session = find(now.sessions, owner);
    if (session != nullptr && session->life == SessionLife::kLive) holders.push_back(session->client);
  }
  return holders;
}

void HolderTracker::update_holders(const Snapshot& now) {
  std::map<std::string, size_t> before = std::exchange(open_, {});
  for (const std::string& client : holders_at(now)) {
    if (auto kept = before.extract(client)) {
      open_.insert(std::move(kept));
    } else if (open_.emplace(client, holdings_.size()).second) {
      holdings_.push_back({client, {now.time_us}});
    }
  }
  for (const auto& [client, index] : before) holdings_[index].period.to_us = now.time_us;
}

void HolderTracker::expire_keys(const Snapshot& now, TimeUs next_us) {
  std::set<TimeUs> times;
  for (const auto& [id, key] : now.keys) {
    if (key.expires_us >= now.time_us && key.expires_us < next_us) times.insert(key.expires_us + 1);
  }
  for (const TimeUs time : times) update_holders({.time_us = time, .servers = now.servers, .keys = now.keys});
}

}  // namespace lockstep::trace
