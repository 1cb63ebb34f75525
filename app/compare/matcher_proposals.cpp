// What a leader proposes without a quorum: nobody hears of it, and the recording tells of it only once it is committed,
// if it ever is; by the next leader, as a rule, if that has it in its log. Its zxid still says in whose epoch it began.
#include <algorithm>

#include "compare/matcher.h"
#include "sim/ensemble.h"

namespace lockstep::play {
namespace {

using sim::Mover;
using trace::EventKind;

bool is_open(const sim::World& world, uint32_t from, uint32_t to) {
  const sim::Link& link = world.links[sim::link_between(world, from, to)];
  return !link.is_blocked() && world.servers[to].process == trace::Process::kRunning;
}

/// Whether what this leader proposes now can be committed.
bool has_quorum(const sim::World& world, uint32_t leader) {
  uint32_t logging = 0;
  for (uint32_t server = 0; server < world.servers.size(); ++server) {
    const auto& learning = sim::member_of(world, server).learning;
    const bool follows =
        learning && learning->leader == leader && is_open(world, leader, server) && is_open(world, server, leader);
    if (server == leader || follows) logging |= 1u << server;
  }
  return sim::is_quorum(*world.scenario, sim::voters_in(*world.scenario, logging));
}

/// To which leader this server passes on what clients ask for.
uint32_t leader_of(const sim::World& world, uint32_t server) {
  const auto& learning = sim::member_of(world, server).learning;
  return learning ? learning->leader : server;
}

/// Whether the choice brings a client's request to a server that may have led to this commit.
bool asks_for(const sim::World& world, const sim::Choice& choice, const Observation& commit) {
  const bool fails = commit.kind == EventKind::kFailedRequest;
  if (choice.mover != Mover::kDeliver || (commit.kind != EventKind::kCommitted && !fails)) return false;
  const sim::Link& link = world.links[choice.index];
  if (link.kind != sim::LinkKind::kClientServer || link.to_client) return false;
  return commit.peer == world.scenario->clients[link.client].id &&
         (fails || commit.what == zk::name_of(link.queue.front().packet->request.op));
}

}  // namespace

std::string session_of(const sim::World& world, const sim::Choice& expiry) {
  return sim::session_name(world, world.sessions[expiry.index / world.servers.size()]);
}

int32_t epoch_without_quorum(const sim::World& world) {
  for (uint32_t server = 0; server < world.servers.size() && !sim::is_alone(world); ++server) {
    if (sim::gives_zxids(world, server) && !has_quorum(world, server))
      return sim::member_of(world, server).current_epoch;
  }
  return 0;
}

bool opens(const sim::World& world, const sim::Choice& choice, const Observation& opened) {
  if (choice.mover != Mover::kDeliver || opened.kind != EventKind::kSessionOpened) return false;
  const sim::Link& link = world.links[choice.index];
  const sim::Packet& packet = *link.queue.front().packet;
  const bool wishes = packet.kind == sim::PacketKind::kConnect && packet.session == 0;
  return wishes && (Sessions::is_nobodys(opened.peer) ||
                    Sessions::owner_of(opened.peer) == world.scenario->clients[link.client].id);
}

const Observation* Matcher::next_proposal(const State& state, uint32_t leader) const {
  const sim::World& world = state.world;
  if (!sim::gives_zxids(world, leader) || has_quorum(world, leader)) return nullptr;
  const sim::Member& member = sim::member_of(world, leader);
  const Observation* next = head(state.heads, kServersLane, member.leading->outstanding.size());
  const bool its_own = next != nullptr && state.zxids.epoch_of(next->zxid) == member.current_epoch;
  return its_own ? next : nullptr;
}

std::string Matcher::observed_session(const State& state, uint32_t leader, const std::string& simulated) const {
  size_t place = 0;
  for (const sim::Proposal& proposal : sim::member_of(state.world, leader).leading->outstanding) {
    const Observation* told = head(state.heads, kServersLane, place++);
    const bool begins = told != nullptr && proposal.txn->kind == sim::TxnKind::kCreateSession;
    if (begins && sim::session_name(state.world, state.world.sessions[proposal.txn->session]) == simulated)
      return told->peer;
  }
  return state.sessions.observed(simulated);
}

bool Matcher::proposes_next(const State& state, const sim::Choice& choice) const {
  const sim::World& world = state.world;
  if (sim::is_alone(world)) return false;
  if (choice.mover == Mover::kExpire) {
    const uint32_t leader = choice.index % static_cast<uint32_t>(world.servers.size());
    const Observation* next = next_proposal(state, leader);
    return next != nullptr && next->kind == EventKind::kSessionExpired &&
           next->peer == observed_session(state, leader, session_of(world, choice));
  }
  if (choice.mover != Mover::kDeliver) return false;
  const sim::Link& link = world.links[choice.index];
  if (link.kind != sim::LinkKind::kClientServer || link.to_client) return false;
  const Observation* next = next_proposal(state, leader_of(world, link.server));
  if (next == nullptr) return false;
  if (next->kind == EventKind::kSessionOpened) {
    return opens(world, choice, *next) && (client_of(*next) == link.client || gives_up(state, link.client));
  }
  return asks_for(world, choice, *next);
}

bool Matcher::bring_next_write(State& state) const {
  const Observation* next = head(state.heads, kServersLane);
  const std::vector<sim::Enabled> all = sim::enabled(state.world);
  return next != nullptr && std::any_of(all.begin(), all.end(), [&](const sim::Enabled& one) {
           return asks_for(state.world, one.choice, *next) && make_silently(state, one.choice);
         });
}

bool Matcher::gives_up(const State& state, uint32_t client) const {
  const sim::Library& library = state.world.processes[client].library;
  const TimeUs patience_ends = library.heard_us + sim::silence_limit(library);
  for (size_t i = 0; const Observation* next = head(state.heads, kServersLane, i); ++i) {
    if (next->time_us > patience_ends) return true;
    if (next->kind == EventKind::kSessionOpened && client_of(*next) == client) return false;
  }
  return true;
}

bool Matcher::steps_down_too_early(const State& state, const Step& step) const {
  if (step.choice.mover != Mover::kServer || step.choice.intervention || sim::is_alone(state.world)) return false;
  const uint32_t server = step.choice.index;
  if (!sim::gives_zxids(state.world, server) || sim::gives_zxids(step.world, server)) return false;
  const bool holds_on = state.held != SIZE_MAX && !is_produced(state.heads, state.held);
  return holds_on || next_proposal(state, server) != nullptr;
}

bool Matcher::rejoins(const State& state, const sim::Choice& choice) {
  if (state.deposed_epoch == 0 || choice.mover != Mover::kDeliver) return false;
  const sim::World& world = state.world;
  const sim::Link& link = world.links[choice.index];
  if (link.kind != sim::LinkKind::kServerServer) return false;
  const auto leads = [&](uint32_t server) {
    return sim::gives_zxids(world, server) && sim::member_of(world, server).current_epoch == state.deposed_epoch;
  };
  return (leads(link.from) && leader_of(world, link.server) != link.from) ||
         (leads(link.server) && leader_of(world, link.from) != link.server);
}

}  // namespace lockstep::play
