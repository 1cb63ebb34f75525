#include "scene/leadership.h"

#include <algorithm>
#include <string>

#include "trace/quorum.h"

namespace lockstep::scene {

Leadership leadership_in(const trace::Snapshot& snapshot, const scenario::Scenario& played) {
  if (snapshot.servers.size() <= 1) return Leadership::kWorks;
  const std::string* leader = nullptr;
  for (const auto& [id, server] : snapshot.servers) {
    const bool is_newest = leader == nullptr || server.epoch > snapshot.servers.at(*leader).epoch;
    if (server.role == trace::ServerRole::kLeading && is_newest) leader = &id;
  }
  if (leader == nullptr) return Leadership::kNoLeader;
  if (snapshot.servers.at(*leader).process != trace::Process::kRunning) return Leadership::kNoQuorum;
  int voters = 0;
  int votes = 0;
  for (const auto& entry : snapshot.servers) {
    const std::string& id = entry.first;
    const auto observes = [&](const scenario::ServerSpec& spec) { return spec.id == id && spec.observer; };
    if (std::any_of(played.servers.begin(), played.servers.end(), observes)) continue;
    ++voters;
    const bool is_reached = !trace::is_blocked(snapshot, *leader, id) && !trace::is_blocked(snapshot, id, *leader);
    if (is_reached && entry.second.process == trace::Process::kRunning) ++votes;
  }
  return 2 * votes > voters ? Leadership::kWorks : Leadership::kNoQuorum;
}

}  // namespace lockstep::scene
