#include "explore/symmetry.h"

#include <algorithm>
#include <numeric>

#include "explore/fault_targets.h"
#include "recipes/traits.h"

namespace lockstep::explore {
namespace {

/// A plan of shards names clients in a znode's data, which is not relabeled.
bool looks_up_own_id(const recipes::RecipeOptions& options) {
  if (recipes::traits_of(options).stores_client_id) return true;
  return std::visit(
      [](const auto& chosen) {
        if constexpr (requires { chosen.uses; }) return chosen.uses == recipes::Uses::kOwnShards;
        return false;
      },
      options);
}

bool are_alike(scenario::ClientSpec one, const scenario::ClientSpec& other) {
  one.id = other.id;
  return one == other && !needs_guids(one.options) && !looks_up_own_id(one.options);
}

/// A fault that is meant for somebody in particular.
bool is_named(const Model& model, uint32_t client) {
  return is_fault_target(model.scenario(), model.scenario().clients[client].id);
}

uint32_t starts_in(const sim::World& world) {
  uint32_t starts = 0;
  for (const sim::Process& process : world.processes) starts = std::max(starts, process.incarnation);
  return starts;
}

}  // namespace

Symmetry::Symmetry(const Model& model, PartStore& parts)
    : model_(model), parts_(parts), identities_(model.scenario(), starts_in(model.first_world())) {
  const std::vector<scenario::ClientSpec>& clients = model.scenario().clients;
  Places everybody_stays(clients.size());
  std::iota(everybody_stays.begin(), everybody_stays.end(), 0);
  number_of(everybody_stays);
  for (uint32_t client = 0; client < clients.size(); ++client) {
    const auto group = std::find_if(groups_.begin(), groups_.end(), [&](const std::vector<uint32_t>& one) {
      return are_alike(clients[client], clients[one.front()]) && !is_named(model, client) &&
             !is_named(model, one.front());
    });
    if (group == groups_.end()) {
      groups_.push_back({client});
    } else {
      group->push_back(client);
      is_there_ = true;
    }
  }
  order_.resize(clients.size());
  colours_.resize(clients.size());
}

uint32_t Symmetry::number_of(const Places& places) {
  uint64_t key = 0;
  for (const uint32_t place : places) key = key << 4 | place;
  uint32_t number = numbers_.find(key);
  if (number != kNone) return number;
  number = static_cast<uint32_t>(known_.size());
  known_.push_back(places);
  numbers_.add(key, number);
  return number;
}

bool Symmetry::is_sorted(const State& state, const std::vector<zk::Zxid>& ages) {
  for (const std::vector<uint32_t>& group : groups_) {
    for (size_t at = 1; at < group.size(); ++at) {
      const uint32_t before = group[at - 1];
      const uint32_t after = group[at];
      if (ages[before] < ages[after]) continue;
      if (ages[before] > ages[after]) return false;
      if (parts_.colour(state[kFirstClientSlot + before], identities_) >
          parts_.colour(state[kFirstClientSlot + after], identities_))
        return false;
    }
  }
  return true;
}

uint32_t Symmetry::sort(State& state) {
  const std::vector<zk::Zxid>& ages = parts_.oldest_nodes(state[kServerSlot], order_.size());
  if (is_sorted(state, ages)) return 0;
  for (const std::vector<uint32_t>& group : groups_) {
    for (const uint32_t client : group) {
      order_[client] = client;
      colours_[client] = parts_.colour(state[kFirstClientSlot + client], identities_);
    }
    for (size_t at = 1; at < group.size(); ++at) {  // Few, and mostly in order: by insertion.
      for (size_t place = at; place > 0; --place) {
        uint32_t& before = order_[group[place - 1]];
        uint32_t& after = order_[group[place]];
        if (ages[before] != ages[after] ? ages[before] < ages[after] : colours_[before] <= colours_[after]) break;
        std::swap(before, after);
      }
    }
  }
  Places places(order_.size());
  for (uint32_t place = 0; place < order_.size(); ++place) places[order_[place]] = place;
  const uint32_t number = number_of(places);
  parts_.relabel(state, number, {identities_, known_[number]});
  return number;
}

uint16_t Symmetry::moved(uint16_t move, const Places& places) const {
  const Move& from = model_.moves()[move];
  const uint32_t mover = from.client == kEverybody ? kEverybody : places[from.client];
  Disruption disruption{.interrupted = from.disruption.interrupted};
  if (disruption.interrupted != Interrupted::kNone) disruption.requester = places[from.disruption.requester];
  for (uint32_t client = 0; client < places.size(); ++client)
    disruption.clients |= (from.disruption.clients >> client & 1) << places[client];
  const auto other_ends = [&](const Move& one) {
    std::vector<std::string> ids = ids_in(model_.scenario(), one.intervention->target);
    std::erase(ids, model_.scenario().clients[one.client].id);
    return ids;
  };
  const auto same = std::find_if(model_.moves().begin(), model_.moves().end(), [&](const Move& to) {
    if (to.kind != from.kind || to.fault != from.fault || to.client != mover || to.link != from.link) return false;
    if (to.disruption != disruption) return false;
    if (!from.intervention || mover == from.client) return to.intervention == from.intervention;
    return to.intervention->action == from.intervention->action && other_ends(to) == other_ends(from);
  });
  return static_cast<uint16_t>(same - model_.moves().begin());
}

uint32_t Symmetry::before(uint32_t clients, uint32_t number) const {
  if (number == 0 || clients == 0) return clients;
  const Places& places = known_[number];
  uint32_t before = 0;
  for (uint32_t client = 0; client < places.size(); ++client) before |= (clients >> places[client] & 1) << client;
  return before;
}

}  // namespace lockstep::explore
