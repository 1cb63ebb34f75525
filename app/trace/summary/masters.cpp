#include "trace/summary/masters.h"

#include <algorithm>

#include "trace/summary/summarizer.h"

namespace lockstep::trace {
namespace {

/// Ends the last holding unless `key` continues it. `expires_us` is that of the key as it was last seen.
void follow_key(std::vector<Holding>& holdings, TimeUs& expires_us, const KeyRow* key, TimeUs now_us) {
  if (key != nullptr && key->expires_us >= 0 && key->expires_us < now_us) key = nullptr;
  const bool is_open = !holdings.empty() && !holdings.back().period.to_us;
  const bool goes_on = is_open && key != nullptr && key->owner == holdings.back().client;
  if (is_open && !goes_on) holdings.back().period.to_us = expires_us < 0 ? now_us : std::min(now_us, expires_us);
  if (key == nullptr) return;
  if (!goes_on) holdings.push_back({key->owner, {now_us}});
  expires_us = key->expires_us;
}

}  // namespace

Masters masters_in(const Trace& trace) {
  Masters masters;
  const std::vector<scenario::ServerSpec>& servers = trace.header().scenario.servers;
  const auto is_replica = [](const scenario::ServerSpec& server) { return !server.replica_of.empty(); };
  if (std::none_of(servers.begin(), servers.end(), is_replica)) return masters;
  const auto groups = servers.size() - static_cast<size_t>(std::count_if(servers.begin(), servers.end(), is_replica));
  OverlapTracker tracker;
  std::map<std::string, TimeUs> expiries;  // by server
  Cursor cursor(trace);
  for (int64_t index = 0; index < trace.size(); ++index) {
    if (!trace.ends_moment(index)) continue;
    cursor.seek(index);
    const Snapshot& now = cursor.snapshot();
    for (const auto& [id, server] : now.servers) {
      const bool is_master = server.role == ServerRole::kMaster && server.process != Process::kCrashed;
      tracker.set(id, is_master, false);
      if (!is_master && !masters.holdings.contains(id)) continue;
      const KeyRow* key = is_master ? find(now.keys, id + " " + trace.lock_path()) : nullptr;
      follow_key(masters.holdings[id], expiries[id], key, now.time_us);
    }
    tracker.check(groups, now.time_us);
  }
  masters.overlaps = tracker.take_overlaps();
  // A master that can be reached is demoted a message later.
  constexpr TimeUs kDemotionUs = 100 * kMillisecond;
  std::erase_if(masters.overlaps, [](const Overlap& overlap) {
    return overlap.period.to_us && *overlap.period.to_us - overlap.period.from_us < kDemotionUs;
  });
  return masters;
}

}  // namespace lockstep::trace
