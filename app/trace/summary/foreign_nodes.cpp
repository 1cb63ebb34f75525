#include "trace/summary/foreign_nodes.h"

#include <algorithm>
#include <string>
#include <vector>

#include "recipes/paths.h"
#include "scenario/locks.h"
#include "trace/lock_names.h"

namespace lockstep::trace {

bool is_foreign_lock_node(std::string_view name) {
  return !live::know_each_other(live::LockMaker::kCuratorLock, live::maker_of(name));
}

std::optional<Harm> foreign_node_risk(const Trace& run, const Snapshot& now) {
  if (run.header().source != Source::kLive && run.header().source != Source::kSampled) return std::nullopt;
  if (now.clients.empty()) return std::nullopt;
  for (const auto& [path, node] : now.znodes) {
    const SessionRow* session = find(now.sessions, node.owner);
    const bool is_own = session != nullptr && now.clients.contains(session->client);
    if (is_own || node.stat.ephemeral_owner == 0 || !is_foreign_lock_node(zk::name_in(path))) continue;
    const std::vector<std::string> locks = scenario::locks_of(run.header().scenario);
    if (std::find(locks.begin(), locks.end(), zk::parent_of(path)) == locks.end()) continue;
    Harm risk = {.kind = HarmKind::kForeignNode, .other = std::string(zk::name_in(path))};
    for (const auto& [id, client] : now.clients) risk.clients.push_back(id);
    return risk;
  }
  return std::nullopt;
}

}  // namespace lockstep::trace
