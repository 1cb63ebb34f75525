// What is kept of a world once a move has settled, and what is forgotten since it can make no difference any more.
#include <algorithm>

#include "explore/leases.h"
#include "explore/numbers.h"
#include "explore/unfolding.h"
#include "recipes/traits.h"
#include "sim/effects.h"

namespace lockstep::explore {
namespace {

/// Nothing is under way between the client and its server.
bool is_quiet(const sim::World& world, uint32_t client) {
  const sim::Library& library = world.processes[client].library;
  return library.socket.empty() && library.outstanding.empty() && library.queued.empty() &&
         world.links[sim::link_to_server(world, client, 0)].queue.empty() &&
         world.links[sim::link_from_server(world, client, 0)].queue.empty();
}

bool may_restart(const scenario::Scenario& scenario) {
  return std::any_of(scenario.faults.begin(), scenario.faults.end(), [](const scenario::AllowedFault& fault) {
    return fault.action == scenario::Action::kCrash || fault.action == scenario::Action::kRestart;
  });
}

bool has_nodes(const sim::World& world, uint32_t client) {
  const sim::DataTree& tree = world.servers.front().database.tree;
  return std::any_of(world.sessions.begin(), world.sessions.end(), [&](const sim::Session& session) {
    return session.client == client && !tree.ephemerals_of(session.id).empty();
  });
}

/// It is done with everything, and has left nothing behind.
bool has_ended(const sim::World& world, uint32_t client) {
  const sim::Process& process = world.processes[client];
  if (!sim::app_runs(process) || !recipes::ended(process.recipe) || !process.inputs.empty()) return false;
  return is_quiet(world, client) && !has_nodes(world, client);
}

/// Whether something has still to reach it, by the look of it alone: whose session ends is told so.
bool may_be_behind(const sim::World& world, uint32_t client) {
  const sim::Process& process = world.processes[client];
  return process.library.state != sim::LibraryState::kConnected || !process.library.socket.empty() ||
         !process.inputs.empty() || !world.links[sim::link_from_server(world, client, 0)].is_idle();
}

/// Its session has ended, and once it hears that it could only end, too: it has ended now.
bool ends_unheard(sim::World& world, uint32_t client) {
  sim::Process& process = world.processes[client];
  if (!recipes::has_state_reductions(process.recipe)) return false;
  if (process.library.session == 0 || !may_be_behind(world, client)) return false;
  const auto lives = [&](const sim::Session& session) {
    return session.client == client && session.life == trace::SessionLife::kLive;
  };
  return std::none_of(world.sessions.begin(), world.sessions.end(), lives) && recipes::ends_unheard(process.recipe);
}

template <class T>
void move_last(std::vector<T>& items, uint32_t from, uint32_t to) {
  if (items.size() <= from) return;
  items[to] = std::move(items[from]);
  items.pop_back();
}

}  // namespace

/// The client will do nothing more, and neither its session nor a TTL will remove its node or key.
bool Unfolding::has_left_lock_behind(uint32_t client) const {
  const sim::Process& process = world_.processes[client];
  const recipes::CallSite site = recipes::call_site(process.recipe);
  const bool leaks = site == recipes::CallSite::kNotReleased || site == recipes::CallSite::kOtherThread;
  if (sim::has_redis(world_)) {
    if (!leaks && process.state != trace::Process::kCrashed) return false;
    const uint32_t master = world_.redis->masters.front();
    if (world_.servers[master].process != trace::Process::kRunning || holder_at(world_, master) != client) return false;
    return is_extended(world_, client) || (never_expires(world_, master) && is_quiet(world_, client));
  }
  if (!leaks && !recipes::ended(process.recipe)) return false;
  return sim::app_runs(process) && !may_be_behind(world_, client) && is_quiet(world_, client) &&
         scenario::contends(world_.scenario->clients[client]) &&
         !world_.servers.front().database.tree.ephemerals_of(process.library.session).empty();
}

/// Who is done with everything makes no difference to anybody: it goes home, its session ends, and nothing can happen to it
/// any more. Unless somebody may restart it, or the resource has still to hear from it.
bool Unfolding::retire(uint32_t client) {
  const bool is_done_there = world_.links[sim::link_to_resource(world_, client)].is_idle() &&
                             world_.links[sim::link_from_resource(world_, client)].is_idle();
  if (!is_done_there || may_restart(*world_.scenario)) return false;
  if (!ends_unheard(world_, client) && !has_ended(world_, client)) return false;
  sim::Server& server = world_.servers.front();
  for (uint32_t place = 0; place < world_.sessions.size(); ++place) {
    sim::Session& session = world_.sessions[place];
    if (session.client != client) continue;
    session.life = trace::SessionLife::kClosed;
    server.connections[client] = {.session = place};
    if (place < server.tracker.size()) server.tracker[place] = {};
    if (place < server.database.sessions.size()) server.database.sessions[place] = 0;
  }
  server.watches.drop(client);
  for (const uint32_t link : {sim::link_to_server(world_, client, 0), sim::link_from_server(world_, client, 0)}) {
    world_.links[link].queue.clear();
    world_.links[link].cut = world_.links[link].held = false;
  }
  sim::Process& process = world_.processes[client];
  process.library = {};
  process.inputs.clear();
  process.deadlines.clear();
  process.next = {};
  process.state = trace::Process::kNotStarted;
  return true;
}

/// Forgets what makes no difference any more: deadlines that would change nothing, and how often it has connected.
void Unfolding::settle_lease(uint32_t client) {
  sim::Process& process = world_.processes[client];
  std::vector<sim::Deadline>& deadlines = process.deadlines;
  const auto changes_nothing = [&](const sim::Deadline& deadline) {
    recipes::Recipe recipe = process.recipe;
    recipes::Outputs outputs;
    recipes::handle(recipe, recipes::DeadlinePassed{deadline.id}, 0, outputs);
    return outputs.empty() && recipe == process.recipe;
  };
  deadlines.erase(std::remove_if(deadlines.begin(), deadlines.end(), changes_nothing), deadlines.end());
  std::sort(deadlines.begin(), deadlines.end(), [](const auto& one, const auto& other) { return one.id < other.id; });
  for (sim::Deadline& deadline : deadlines) deadline.at_us = std::max(deadline.at_us, kOverdue);
  using recipes::Belief;
  const Belief belief = recipes::belief(process.recipe);
  // A client may have been granted the lock without knowing it yet.
  const bool may_hold = belief == Belief::kHolding || belief == Belief::kAcquiring || belief == Belief::kWaiting ||
                        recipes::works(process.recipe);
  const auto is_empty = [&](uint32_t link) { return world_.links[link].queue.empty(); };
  for (sim::RedisLine& line : process.redis) {
    if (!line.waits) line.until_us = 0;
    if (!may_hold && is_empty(sim::link_to_resource(world_, client))) line.grant = 0;
    const uint32_t number = line.open ? 1 : 0;
    const bool is_quiet = !line.waits && is_empty(sim::link_to_server(world_, client, line.server)) &&
                          is_empty(sim::link_from_server(world_, client, line.server));
    if (line.connection == number || !is_quiet) continue;
    uint32_t& there = world_.redis->nodes[line.server].connections[client];
    there = there == line.connection ? number : 0;
    line.connection = number;
  }
}

/// The newest session takes the place of an ended one of the same client, if there is one.
void Unfolding::settle_sessions() {
  std::vector<sim::Session>& sessions = world_.sessions.items();
  const auto last = static_cast<uint32_t>(sessions.size()) - 1;
  const sim::Session newest = sessions[last];
  const auto old = std::find_if(sessions.begin(), sessions.end() - 1, [&](const sim::Session& one) {
    return one.client == newest.client && one.life != trace::SessionLife::kLive;
  });
  if (old == sessions.end() - 1) return;
  const auto place = static_cast<uint32_t>(old - sessions.begin());
  SessionMoving moving(last, newest.id, place, old->id);
  sim::Server& server = world_.servers.front();
  walk(server, moving);
  walk(world_.processes[newest.client], moving);
  move_last(server.database.sessions, last, place);
  move_last(server.tracker, last, place);
  walk(sessions[last], moving);
  move_last(sessions, last, place);
}

void Unfolding::settle_numbers(uint32_t client) {
  sim::Library& library = world_.processes[client].library;
  if (!is_quiet(world_, client)) return;
  library.next_xid = 1;
  if (library.state == sim::LibraryState::kConnecting) {  // The server is down; forget how often it has refused.
    sim::ServerConnection& closed = world_.servers.front().connections[client];
    if (!closed.open) library.connection = closed.number = 1;
    library.connect_at_us = 0;
  }
  if (library.state != sim::LibraryState::kConnected) return;
  // No heartbeat brings a newer zxid over a blocked link. The old one decides which watches fire after a reconnect.
  if (!asks_for_changes_ || world_.links[sim::link_from_server(world_, client, 0)].is_idle()) library.last_zxid = 0;
  if (library.connection == 1) return;
  sim::ServerConnection& connection = world_.servers.front().connections[client];
  if (connection.number == library.connection) library.connection = connection.number = 1;
}

/// Whoever joins the queue once more, with nothing left there of its last time, does so as if for the first time.
void Unfolding::settle_attempts(uint32_t client) {
  recipes::Recipe& recipe = world_.processes[client].recipe;
  if (!recipes::queues_again(recipe) || !is_quiet(world_, client)) return;
  const std::vector<scenario::ClientSpec>& clients = world_.scenario->clients;
  const bool can_tell = std::any_of(clients.begin(), clients.end(),
                                    [](const scenario::ClientSpec& one) { return needs_guids(one.options); });
  if (!can_tell && !has_nodes(world_, client)) recipes::forget_attempts(recipe);
}

}  // namespace lockstep::explore
