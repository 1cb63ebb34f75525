#include "explore/part_store.h"

#include <algorithm>
#include <iterator>

#include "explore/leases.h"
#include "recipes/queue.h"
#include "recipes/traits.h"
#include "sim/effects.h"

namespace lockstep::explore {
namespace {

bool needs_token(recipes::Belief belief) {
  using recipes::Belief;
  return belief == Belief::kHolding || belief == Belief::kSuspended || belief == Belief::kReleasing ||
         recipes::owns_nothing(belief);
}

/// The client still has to be told something, and will be.
bool is_told(const ClientPart& part) {
  return std::any_of(part.links.begin(), part.links.end(), [](const sim::Link& link) {
    return link.to_client && !link.queue.empty() && !link.is_blocked();
  });
}

bool is_connecting(const ClientPart& part) {
  const auto connects = [](const sim::InFlight& message) { return message.packet->kind == sim::PacketKind::kConnect; };
  return std::any_of(part.links.begin(), part.links.end(), [&](const sim::Link& link) {
    return !link.is_blocked() && std::any_of(link.queue.begin(), link.queue.end(), connects);
  });
}

/// Clears what no later request and no property depends on.
void forget_task_history(sim::TaskTable& table) {
  for (sim::Task& task : table.tasks) {
    task.effects = std::min(task.effects, 2);
    if (task.state == tasks::State::kSucceeded) task.claim = task.until_us = 0;
    if (task.until_us == 0) task.worker = 0;
  }
}

/// The gate's nodes give no tokens, their data never changes, and nobody watches their list.
void forget_gate_history(sim::DataTree& tree, const std::string& lock_path) {
  const std::string path = recipes::Semaphore::gate_of(lock_path);
  const sim::Znode* gate = tree.find(path);
  if (gate == nullptr) return;
  if (gate->creates < kGateBase) tree.count_creates(path, kGateBase);
  tree.forget_zxids_below(path);
}

ClientTraits traits_of(const ClientPart& part) {
  using recipes::Belief;
  const sim::Process& process = part.process;
  const Belief belief = recipes::belief(process.recipe);
  const bool lives = process.state != trace::Process::kCrashed && process.state != trace::Process::kNotStarted;
  const bool follows = recipes::follows(process.recipe);  // there is nothing to wait for
  // Leadership may be over while its work goes on.
  const bool holds = belief == Belief::kHolding || (recipes::works(process.recipe) && !recipes::owns_nothing(belief));
  // A recipe with state reductions keeps this fact itself, in a form that lets more states be equal.
  const bool is_reduced = recipes::has_state_reductions(process.recipe);
  const bool has_finished_round = recipes::rounds_done(process.recipe) > 0 || belief == Belief::kLost;
  return {.waits = lives && !follows && (belief == Belief::kWaiting || belief == Belief::kAcquiring),
          .holds_awake = sim::app_runs(process) && process.library.socket.empty() && holds &&
                         !is_behind_time(process) && !is_told(part),
          .connects = is_connecting(part),
          .was_served = part.has_held || belief == Belief::kHolding || (is_reduced && has_finished_round),
          .reads = recipes::is_reader(recipes::node(process.recipe)),
          .failed = (belief == Belief::kFailed && process.library.state != sim::LibraryState::kExpired) ||
                    recipes::call_site(process.recipe) == recipes::CallSite::kOtherThread,
          .is_candidate = recipes::is_candidate(process.recipe) || recipes::was_closed(process.recipe),
          .dropped_out = recipes::dropped_out(process.recipe)};
}

}  // namespace

void PartStore::note_traits() {
  while (traits_.size() < clients_.size()) {
    traits_.push_back(traits_of(clients_[static_cast<uint32_t>(traits_.size())]));
  }
  while (bills_twice_.size() < databases_.size()) {
    const std::vector<sim::Task>& tasks = databases_[static_cast<uint32_t>(bills_twice_.size())].tasks.tasks;
    bills_twice_.push_back(
        std::any_of(tasks.begin(), tasks.end(), [](const sim::Task& task) { return task.effects > 1; }));
  }
}

template <class T>
uint32_t PartStore::number_in(Interned<T>& parts, T& part, uint32_t before) {
  if (before != kNone && parts[before] == part) return before;
  Forgetting forgetting(numbering_);
  walk(part, forgetting);
  return parts.number_of(part);
}

uint32_t PartStore::keep(uint32_t slot, sim::World& world, uint32_t before) {
  switch (slot) {
    case kSessionsSlot: return number_in(sessions_, world.sessions.items(), before);
    case kDatabaseSlot: {
      DatabasePart part{world.resource.item(), world.tasks.item()};
      if (!numbering_.keeps_writer) part.resource.last_writer = -1;
      if (!numbering_.keeps_shown) forget_task_history(part.tasks);
      const uint32_t number = number_in(databases_, part, before);
      world.resource.item() = part.resource;
      world.tasks.item() = part.tasks;
      note_traits();
      return number;
    }
    case kServerSlot:
      if (sim::has_redis(world)) return keep_redis(world, before);
      trim(world.servers.items().front());
      if (numbering_.has_gate)
        forget_gate_history(world.servers.items().front().database.tree, world.scenario->lock_path);
      return number_in(servers_, world.servers.items().front(), before);
    default: break;
  }
  const uint32_t client = slot - kFirstClientSlot;
  const auto first = world.links.items().begin() + sim::first_link_of(world, client);
  const auto end = first + (sim::first_link_of(world, 1) - sim::first_link_of(world, 0));
  sim::Process& process = world.processes.items()[client];
  if (before != kNone && clients_[before].process == process &&
      std::equal(first, end, clients_[before].links.begin())) {
    return before;
  }
  if (!numbering_.keeps_shown) recipes::forget_what_is_shown(process.recipe);
  // Forgets the token of a grant that is over: it is shown, and never used again.
  FieldSetter forgetting{Stands::kToken, -1};
  const recipes::Belief belief = recipes::belief(process.recipe);
  const scenario::ClientSpec& spec = world.scenario->clients[client];
  const bool may_claim = spec.job.claim_first && recipes::traits_of(spec.options).elects;  // Its job can start early.
  const bool has_held = (before != kNone && clients_[before].has_held) ||
                        (belief == recipes::Belief::kHolding && !recipes::has_state_reductions(process.recipe));
  const bool has_several = std::holds_alternative<recipes::MultiLockOptions>(spec.options);  // It holds while it waits.
  if (!needs_token(belief) && !recipes::works(process.recipe) && !may_claim && !has_several)
    walk(process.recipe, forgetting);
  ClientPart part{std::move(process), {std::make_move_iterator(first), std::make_move_iterator(end)}, has_held};
  const uint32_t number = number_in(clients_, part, kNone);
  process = std::move(part.process);
  std::move(part.links.begin(), part.links.end(), first);
  note_traits();
  return number;
}

uint32_t PartStore::keep_redis(sim::World& world, uint32_t before) {
  std::vector<sim::Link>& links = world.links.items();
  const auto end = links.begin() + sim::first_link_of(world, 0);
  for (sim::Server& server : world.servers.items()) server.connections.clear();  // Those to Redis are in its own part.
  RedisPart part{world.servers.items(), world.redis.item(), {links.begin(), end}};
  const uint32_t number = number_in(redis_, part, before);
  load_redis(number, world);
  return number;
}

void PartStore::load_redis(uint32_t part, sim::World& world) const {
  world.servers.items() = redis_[part].servers;
  world.redis.item() = redis_[part].side;
  std::copy(redis_[part].links.begin(), redis_[part].links.end(), world.links.items().begin());
}

void PartStore::load(uint32_t slot, uint32_t part, sim::World& world) const {
  switch (slot) {
    case kSessionsSlot: world.sessions.items() = sessions_[part]; return;
    case kDatabaseSlot:
      world.resource.item() = databases_[part].resource;
      world.tasks.item() = databases_[part].tasks;
      return;
    case kServerSlot:
      if (has_redis()) return load_redis(part, world);
      world.servers.items().front() = servers_[part];
      return;
    default: break;
  }
  const uint32_t client = slot - kFirstClientSlot;
  const ClientPart& kept = clients_[part];
  world.processes.items()[client] = kept.process;
  std::copy(kept.links.begin(), kept.links.end(), world.links.items().begin() + sim::first_link_of(world, client));
}

const Numbers& PartStore::mentioned(uint32_t slot, uint32_t part) const {
  switch (slot) {
    case kSessionsSlot: return sessions_.mentioned(part);
    case kDatabaseSlot: return databases_.mentioned(part);
    case kServerSlot: return has_redis() ? redis_.mentioned(part) : servers_.mentioned(part);
    default: return clients_.mentioned(part);
  }
}

int32_t PartStore::permits(uint32_t server_part, const std::string& lock_path) const {
  if (has_redis()) return 1;
  const sim::Znode* parent = servers_[server_part].database.tree.find(lock_path);
  return parent == nullptr ? 1 : recipes::permits_in(parent->data);
}

bool PartStore::answers(uint32_t server_part) const {
  return !has_redis() && servers_[server_part].process == trace::Process::kRunning;
}

void PartStore::rank(State& state) {
  Numbers all;
  for (uint32_t slot = kSessionsSlot; slot < state.size(); ++slot) all |= mentioned(slot, state[slot]);
  if (all.are_ranks()) return;
  state[kSessionsSlot] = sessions_.ranked(state[kSessionsSlot], all);
  state[kDatabaseSlot] = databases_.ranked(state[kDatabaseSlot], all);
  state[kServerSlot] = has_redis() ? redis_.ranked(state[kServerSlot], all) : servers_.ranked(state[kServerSlot], all);
  for (uint32_t slot = kFirstClientSlot; slot < state.size(); ++slot) state[slot] = clients_.ranked(state[slot], all);
  note_traits();
}

void PartStore::relabel(State& state, uint32_t places_number, const Relabeling& relabeling) {
  relabeled_ = state;
  relabeled_[kSessionsSlot] = sessions_.relabeled(state[kSessionsSlot], places_number, relabeling);
  relabeled_[kDatabaseSlot] = databases_.relabeled(state[kDatabaseSlot], places_number, relabeling);
  relabeled_[kServerSlot] = has_redis() ? redis_.relabeled(state[kServerSlot], places_number, relabeling)
                                        : servers_.relabeled(state[kServerSlot], places_number, relabeling);
  for (uint32_t client = 0; client < relabeling.places().size(); ++client) {
    relabeled_[kFirstClientSlot + relabeling.places()[client]] =
        clients_.relabeled(state[kFirstClientSlot + client], places_number, relabeling);
  }
  state.swap(relabeled_);
  note_traits();
}

const std::vector<zk::Zxid>& PartStore::look_for_nodes(uint32_t server_part, size_t clients) {
  if (oldest_nodes_.size() <= server_part) oldest_nodes_.resize(server_part + size_t{1});
  std::vector<zk::Zxid>& oldest = oldest_nodes_[server_part];
  oldest.assign(clients, INT64_MAX);
  if (has_redis()) return oldest;
  for (const auto& [path, node] : servers_[server_part].database.tree.nodes()) {
    const uint64_t client = (static_cast<uint64_t>(node.stat.ephemeral_owner) & kPlaceOfSession) - 1;
    const int64_t age = node.stat.czxid != 0 ? node.stat.czxid : number_behind(path);  // Nodes at a gate have no zxid.
    if (client < clients) oldest[client] = std::min(oldest[client], age);
  }
  return oldest;
}

uint64_t PartStore::look_for_colour(uint32_t client_part, Identities& identities) {
  if (colours_.size() <= client_part) colours_.resize(clients_.size());
  ClientPart part = clients_[client_part];
  Places places(identities.clients(), 1);  // all others are one
  places[part.links.front().client] = 0;
  Relabeling relabeling(identities, places);
  walk(part, relabeling);
  return colours_[client_part] = hash_of(part) | 1;
}

size_t PartStore::bytes() const {
  constexpr size_t kPartBytes = 5120;  // with all that a client or a server points at
  return size() * kPartBytes;
}

}  // namespace lockstep::explore
