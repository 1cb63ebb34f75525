// What a picture says about the servers and the resource, before anything is placed.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "scene/stage/stage_log.h"

namespace lockstep::scene {

/// Servers that are connected to each other, directly or through others. A partitioned ensemble has several sides.
struct SideView {
  size_t first = 0;  ///< index in ServersModel::servers, where a side's servers are adjacent
  size_t count = 0;
  bool has_quorum = false;
  std::string label = {};  ///< "no quorum: 2 of 4, needs 3"; empty for Redis
  std::string brief_label = {};
};

/// A single server has only its id.
struct ServersModel {
  std::vector<std::string> servers;
  bool by_redis = false;
  std::vector<SideView> sides = {};
  std::vector<LogEntry> log = {};  ///< of a ZooKeeper ensemble; states are in the order of `servers`
  std::map<std::string, TimeUs> clock_jumps = {};  ///< by Redis server: their sum, unless it is 0
};

ServersModel servers_model(const StageInput& input);

/// "A overwrote B's 40", if the last accepted write has destroyed something; otherwise empty.
std::string latest_damage(const StageInput& input, const Census& census);

/// "stock = 40"
std::string value_text(const StageInput& input, int64_t value);
/// "stock − 30"
std::string change_text(const StageInput& input, int64_t change);

}  // namespace lockstep::scene
