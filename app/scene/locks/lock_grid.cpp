#include "scene/locks/lock_grid.h"

#include <algorithm>

#include "scenario/locks.h"
#include "scene/views/parts.h"
#include "trace/locks.h"
#include "trace/wait_cycle.h"

namespace lockstep::locks {
namespace {

/// The path without the parents that all of these sorted paths have in common.
std::string distinct_part(const std::string& path, const std::vector<std::string>& paths) {
  const std::string& first = paths.front();
  const auto differs = std::mismatch(first.begin(), first.end(), paths.back().begin(), paths.back().end()).first;
  return path.substr(std::string(first.begin(), differs).rfind('/') + 1);
}

}  // namespace

std::string name_of(const scenario::Scenario& scenario, std::string_view path) {
  const std::vector<std::string> paths = scenario::locks_of(scenario);
  const auto known = std::find(paths.begin(), paths.end(), path);
  return known == paths.end() ? std::string(zk::name_in(path)) : distinct_part(*known, paths);
}

std::vector<Node> nodes_of(const trace::Snapshot& snapshot, const scenario::Scenario& scenario,
                           const std::string& lock) {
  const trace::Truth all = trace::truth_of(snapshot, scenario.lock_path);
  const trace::Truth& truth = trace::truth_for(all, lock);
  const std::vector<trace::CircularWait> cycles = trace::circular_waits(snapshot);
  std::vector<Node> nodes;
  for (size_t place = 0; truth.lock_path == lock && place < truth.queue.size(); ++place) {
    const std::string path = lock + "/" + truth.queue[place];
    const std::string id = views::client_of(snapshot.znodes.at(path).owner);
    const trace::ClientRow* client = trace::find(snapshot.clients, id);
    if (client == nullptr) continue;
    const bool holds = trace::holds_in(truth, id) && trace::place_of(truth, id) == static_cast<int64_t>(place);
    Node& node = nodes.emplace_back(Node{path, id, place, holds});
    if (client->node != path) continue;
    node.ahead = trace::path_ahead(*client);
    node.is_circular = std::any_of(cycles.begin(), cycles.end(), [&](const auto& wait) { return wait.client == id; });
  }
  return nodes;
}

}  // namespace lockstep::locks
