// Gives each client of a world the place of another: its process, sessions, nodes, watches and whatever else mentions it.
#pragma once

#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

#include "explore/numbers.h"
#include "scenario/scenario.h"
#include "sim/redis_side.h"
#include "sim/server.h"
#include "sim/task_table.h"

namespace lockstep::explore {

/// By client: whose place it takes. All but `colour_of` give each place once.
using Places = std::vector<uint32_t>;

/// By what a client is known: its id, and the GUIDs in the names of its nodes.
class Identities {
 public:
  /// `started`: how often any of the processes has been started before.
  Identities(const scenario::Scenario& scenario, uint32_t started);

  size_t clients() const { return ids_.size(); }
  const std::string& id(uint32_t client) const { return ids_[client]; }
  /// The client with this id; as many as there are: none.
  uint32_t client_of(const std::string& id) const;
  /// The GUID that a name would hold if whoever gave it `guid` had the place of another.
  const std::string& guid_in(const Places& places, const std::string& guid);
  uint64_t seed_in(const Places& places, uint64_t seed) const;

 private:
  /// One start of a client's process, or one of the locks inside its semaphore.
  struct Start {
    uint64_t seed = 0;
    std::vector<std::string> guids;  // of its attempts
  };
  /// Whose start it is.
  struct Owner {
    uint32_t client = 0;
    uint32_t incarnation = 0;
  };
  struct Guid {
    Owner owner;
    uint32_t attempt = 0;
  };
  void learn_attempts(uint32_t end);

  std::vector<std::string> ids_;
  std::vector<std::vector<Start>> starts_;      // by client and incarnation
  std::unordered_map<uint64_t, Owner> owners_;  // by seed
  std::unordered_map<std::string, Guid> guids_;
  uint32_t attempts_ = 0;  // so many of each start are in guids_
};

class Relabeling {
 public:
  Relabeling(Identities& identities, const Places& places) : identities_(identities), places_(places) {}

  template <class Integer>
  void number(Stands member, Integer& number);
  void text(Stands member, std::string& text);

  const Places& places() const { return places_; }
  /// Puts what is kept by client, or by session, into its new order. The first sessions are the clients' first, in order;
  /// Redis knows none.
  void reorder(std::vector<sim::Session>& sessions) const {
    if (!sessions.empty()) reorder_by_place(sessions);
  }
  void reorder(sim::Server& server) const;
  void reorder(sim::RedisNode& node) const;
  /// Of what a database holds: who has sent which request. Of Redis's servers: who is connected.
  template <class Part>
  void reorder(Part& part) const {
    if constexpr (requires { part.resource.requests; }) {
      if (!part.resource.requests.empty()) reorder_by_place(part.resource.requests);
      if (!part.resource.unseen.empty()) reorder_by_place(part.resource.unseen);
    }
    if constexpr (requires { part.side.nodes; }) {
      for (sim::RedisNode& node : part.side.nodes) reorder(node);
      for (sim::Link& link : part.links) link.client = 0;  // Links between servers have no client.
    }
    if constexpr (requires { part.tasks.tasks; }) {
      for (sim::Task& task : part.tasks.tasks) {
        if (task.until_us == 0) task.worker = 0;  // A task without a lease has no worker.
      }
    }
  }

 private:
  template <class T>
  void reorder_by_place(std::vector<T>& items) const;
  uint32_t session(uint32_t place) const { return place < places_.size() ? places_[place] : place; }

  Identities& identities_;
  const Places& places_;
};

/// Takes the empty places at the end away, which say nothing.
void trim(sim::Server& server);

/// What a session's id holds besides its place among all sessions (sim::session_id).
constexpr uint64_t kPlaceOfSession = (uint64_t{1} << 56) - 1;

template <class Integer>
void Relabeling::number(Stands member, Integer& number) {
  if (member == Stands::kClient) {
    const auto client = static_cast<uint32_t>(number);
    if (client < places_.size()) number = static_cast<Integer>(places_[client]);
  } else if (member == Stands::kGuidSeed) {
    number = static_cast<Integer>(identities_.seed_in(places_, static_cast<uint64_t>(number)));
  } else if (member == Stands::kSession && sizeof(Integer) < 8) {
    number = static_cast<Integer>(session(static_cast<uint32_t>(number)));
  } else if (member == Stands::kSession && number > 0) {
    const auto id = static_cast<uint64_t>(number);
    const uint64_t place = session(static_cast<uint32_t>((id & kPlaceOfSession) - 1)) + uint64_t{1};
    number = static_cast<Integer>((id & ~kPlaceOfSession) | place);
  }
}

template <class T>
void Relabeling::reorder_by_place(std::vector<T>& items) const {
  items.resize(std::max(items.size(), places_.size()));
  std::vector<T> before = items;
  for (uint32_t client = 0; client < places_.size(); ++client) items[places_[client]] = std::move(before[client]);
}

}  // namespace lockstep::explore
