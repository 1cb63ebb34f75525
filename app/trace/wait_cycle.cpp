#include "trace/wait_cycle.h"

#include <algorithm>
#include <map>
#include <utility>

#include "i18n/messages.h"

namespace lockstep::trace {

std::string path_ahead(const ClientRow& client) {
  if (client.belief != Belief::kWaiting || client.waits_for.empty()) return {};
  return client.node.substr(0, client.node.rfind('/') + 1) + client.waits_for;
}

std::vector<CircularWait> circular_waits(const Snapshot& snapshot) {
  std::map<std::string, CircularWait> waits;
  for (const auto& [id, client] : snapshot.clients) {
    const std::string path = path_ahead(client);
    const ZnodeRow* ahead = find(snapshot.znodes, path);
    const SessionRow* session = ahead == nullptr ? nullptr : find(snapshot.sessions, ahead->owner);
    const ClientRow* owner = session == nullptr ? nullptr : find(snapshot.clients, session->client);
    // The node of a crashed process or an earlier session disappears when that session expires.
    if (owner == nullptr || owner->process == Process::kCrashed || owner->session != ahead->owner) continue;
    waits[id] = {id, path, session->client};
  }
  std::vector<CircularWait> cycles;
  while (!waits.empty()) {
    std::vector<CircularWait> chain;
    for (auto next = waits.begin(); next != waits.end(); next = waits.find(chain.back().owner)) {
      chain.push_back(std::move(waits.extract(next).mapped()));
    }
    const auto closes = [&](const CircularWait& wait) { return wait.client == chain.back().owner; };
    cycles.insert(cycles.end(), std::find_if(chain.begin(), chain.end(), closes), chain.end());
  }
  return cycles;
}

std::string deadlock_text(const Snapshot& snapshot, Language language) {
  std::string text;
  for (const CircularWait& wait : circular_waits(snapshot)) {
    const std::string one = i18n::tr(language, "summary.cycle_wait", wait.client, wait.owner, zk::parent_of(wait.node));
    text =
        text.empty() ? i18n::tr(language, "summary.cycle", one) : i18n::tr(language, "summary.cycle_more", text, one);
  }
  return text;
}

}  // namespace lockstep::trace
