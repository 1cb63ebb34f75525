// The transaction logs of a ZooKeeper ensemble: the newest entries, and their state on each server.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scene/stage/stage.h"
#include "scene/stage/stage_census.h"

namespace lockstep::scene {

enum class EntryState : uint8_t {
  kMissing,    ///< not in this server's log
  kProposed,   ///< logged, but this server has not applied it
  kCommitted,  ///< logged and applied
  kTruncated,  ///< logged once, and then removed
};

/// One transaction. It has the same position in every server's row.
struct LogEntry {
  zk::Zxid zxid = 0;
  std::string operation;  ///< "create"; empty if the trace does not record it
  std::string path;
  std::string client;              ///< empty if unknown
  std::vector<EntryState> states;  ///< in the order of the servers passed to log_entries()
};

constexpr size_t kLogEntriesMax = 8;

/// The newest entries, oldest first. The snapshot says how far each server has logged and applied, and the preceding
/// events describe the entries. The number of events read does not depend on the length of the trace.
std::vector<LogEntry> log_entries(const StageInput& input, const std::vector<std::string>& servers);

inline int64_t zxid_epoch(zk::Zxid zxid) { return zxid >> 32; }
inline int64_t zxid_counter(zk::Zxid zxid) { return zxid & UINT32_MAX; }

/// "2:7": epoch and counter.
std::string short_zxid(zk::Zxid zxid);

}  // namespace lockstep::scene
