#include "play/counterexample/story.h"

#include <algorithm>
#include <utility>

#include "play/counterexample/redis_story.h"
#include "play/counterexample/zookeeper_story.h"

namespace lockstep::play {
namespace {

constexpr size_t kPlacementsMax = 64;

/// The explorer does not track which member a client is connected to. The first attempt puts each client on the first
/// member whose crash disconnects it, or else on the initial leader; later attempts rotate the clients from there.
Replay replay_on_ensemble(const scenario::Scenario& scenario, const std::vector<explore::Move>& story,
                          explore::Links links) {
  scenario::Scenario played = explore::on_one_server(scenario);
  const std::vector<scenario::ServerSpec>& servers = played.servers = scenario.servers;
  const auto first_guess = [&](size_t client) {
    for (const explore::Move& move : story) {
      for (size_t server = 0; server < servers.size() && (move.disruption.clients >> client & 1) != 0; ++server) {
        if (servers[server].id == move.intervention->target) return server;
      }
    }
    size_t leader = servers.size() - 1;
    while (servers[leader].observer) --leader;
    return leader;
  };
  const auto attempt = [&](size_t number) {
    for (size_t client = 0; client < played.clients.size(); ++client, number /= servers.size())
      played.clients[client].server = servers[(first_guess(client) + number) % servers.size()].id;
    return ZooKeeperTeller(scenario, links, played).replay(story);
  };
  size_t placements = 1;
  for (size_t i = 0; i < played.clients.size(); ++i) placements = std::min(kPlacementsMax, placements * servers.size());
  Replay first = attempt(0);
  for (size_t number = 1; !first.faithful && number < placements; ++number) {
    Replay other = attempt(number);
    if (other.faithful) return other;
  }
  return first;
}

}  // namespace

Replay replay(const scenario::Scenario& scenario, const std::vector<explore::Move>& story) {
  if (scenario::uses_redis(scenario)) return RedisTeller(scenario).replay(story);
  const explore::Ensemble ensemble(scenario);
  explore::Links links = explore::Links::kAtomic;
  bool is_atomic = false;  // With atomic links, only a request that was sent separately arrives separately.
  bool needs_members = false;
  for (const explore::Move& move : story) {
    if (move.kind == explore::MoveKind::kSend) is_atomic = true;
    const bool arrives = move.kind == explore::MoveKind::kArrive && !is_atomic;
    if (arrives || move.links == explore::Links::kFull) links = explore::Links::kFull;
    if (move.intervention && ensemble.handles(*move.intervention)) needs_members = true;
    if (move.disruption.interrupted == explore::Interrupted::kSessionMoved) needs_members = true;
  }
  if (needs_members && ensemble.size() > 1) return replay_on_ensemble(scenario, story, links);
  return ZooKeeperTeller(scenario, links).replay(story);
}

std::vector<explore::Finding> playable_findings(const explore::Search& search, const scenario::Scenario& scenario) {
  std::vector<explore::Finding> findings = search.findings();
  for (explore::Finding& finding : findings) {
    for (size_t number = 0; auto story = search.example(finding.property, number); ++number) {
      if (!replay(scenario, *story).faithful) continue;
      finding.story = std::move(*story);
      break;
    }
  }
  return findings;
}

trace::Trace tell(const scenario::Scenario& scenario, const std::vector<explore::Move>& story,
                  std::vector<int64_t>* begins) {
  Replay replayed = replay(scenario, story);
  if (begins != nullptr) begins->insert(begins->end(), replayed.begins.begin(), replayed.begins.end());
  return std::move(replayed.trace);
}

}  // namespace lockstep::play
