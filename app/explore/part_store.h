// The parts of all worlds that were seen, each kept once and known by a number: there are far fewer ways for a client or a
// server to be than there are worlds. A state is the numbers of its parts.
#pragma once

#include <cstdint>
#include <deque>
#include <unordered_map>
#include <vector>

#include "explore/flat_map.h"
#include "explore/numbers.h"
#include "explore/relabeling.h"
#include "sim/world.h"

namespace lockstep::explore {

/// The places in a state. What the faults have left comes first; it is a plain number, not a part.
enum Slot : uint32_t { kFaultsSlot, kSessionsSlot, kDatabaseSlot, kServerSlot, kFirstClientSlot };
using State = std::vector<uint32_t>;

/// What the resource's database holds.
struct DatabasePart {
  sim::Register resource;
  sim::TaskTable tasks;

  bool operator==(const DatabasePart&) const = default;
  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("resource", self.resource);
    visit("tasks", self.tasks);
  }
};

/// Redis's servers, what they hold, and the links between them.
struct RedisPart {
  std::vector<sim::Server> servers;
  sim::RedisSide side;
  std::vector<sim::Link> links;

  bool operator==(const RedisPart&) const = default;
  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("servers", self.servers);
    visit("side", self.side);
    visit("links", self.links);
  }
};

/// A client's process with the links that lead to and from it.
struct ClientPart {
  sim::Process process;
  std::vector<sim::Link> links;
  bool has_held = false;  ///< the lock, at any time so far

  bool operator==(const ClientPart&) const = default;
  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("process", self.process);
    visit("links", self.links);
    visit("has_held", self.has_held);
  }
};

/// What properties ask of a client.
struct ClientTraits {
  bool waits = false;        ///< for the lock
  bool holds_awake = false;  ///< takes itself for the holder or works as one, and has heard everything that has come
  bool connects = false;     ///< its connect request is in flight, and no fault of the link stops it
  bool was_served = false;   ///< holds the lock, or has held it
  bool reads = false;        ///< shares the lock with other readers
  bool failed = false;       ///< has given up with an error, though nobody has ended its session
  bool is_candidate = false;  ///< leads or stands by, or would if it had not been told to leave
  bool dropped_out = false;   ///< of its election, after a fault
};

/// The values of one kind; equal values have equal numbers.
template <class T>
class Interned {
 public:
  explicit Interned(const Numbering& numbering) : numbering_(numbering) {}

  uint32_t number_of(const T& value) {
    const uint64_t hash = hash_of(value);
    const auto [begin, end] = numbers_.equal_range(hash);
    for (auto at = begin; at != end; ++at) {
      if (values_[at->second] == value) return at->second;
    }
    Mentioned mentioned(numbering_);
    walk(value, mentioned);
    values_.push_back(value);
    mentioned_.push_back(mentioned.numbers());
    ranked_.emplace_back();
    const auto number = static_cast<uint32_t>(values_.size()) - 1;
    numbers_.emplace(hash, number);
    return number;
  }
  /// The value in which every number is its rank among all.
  uint32_t ranked(uint32_t number, const Numbers& all) {
    const Numbers relevant = below(all, mentioned_[number]);
    if (relevant.are_ranks()) return number;
    for (const auto& [numbers, where] : ranked_[number]) {
      if (numbers == relevant) return where;
    }
    T changed = values_[number];
    Ranking ranking(numbering_, relevant);
    walk(changed, ranking);
    const uint32_t where = number_of(changed);
    ranked_[number].emplace_back(relevant, where);
    return where;
  }
  /// The value in which clients have taken the places with this number.
  uint32_t relabeled(uint32_t number, uint32_t places, Relabeling relabeling) {
    const uint64_t key = static_cast<uint64_t>(places) << 32 | number;
    uint32_t where = relabeled_.find(key);
    if (where != kNone) return where;
    T changed = values_[number];
    walk(changed, relabeling);
    relabeling.reorder(changed);
    where = number_of(changed);
    relabeled_.add(key, where);
    return where;
  }
  const T& operator[](uint32_t number) const { return values_[number]; }
  const Numbers& mentioned(uint32_t number) const { return mentioned_[number]; }
  size_t size() const { return values_.size(); }

 private:
  Numbering numbering_;
  std::deque<T> values_;  // They are large: none is moved, and no room is kept for more.
  std::vector<Numbers> mentioned_;
  std::vector<std::vector<std::pair<Numbers, uint32_t>>> ranked_;  // where each went so far
  FlatMap relabeled_;
  std::unordered_multimap<uint64_t, uint32_t> numbers_;  // by hash
};

class PartStore {
 public:
  explicit PartStore(const Numbering& numbering)
      : numbering_(numbering),
        sessions_(numbering),
        databases_(numbering),
        servers_(numbering),
        redis_(numbering),
        clients_(numbering) {}

  /// The number of what is in this slot of the world, which forgets its story. `before`: what was there, if it is known;
  /// mostly it is the same still.
  uint32_t keep(uint32_t slot, sim::World& world, uint32_t before = kNone);
  /// Puts a part into its slot of the world.
  void load(uint32_t slot, uint32_t part, sim::World& world) const;

  const Numbers& mentioned(uint32_t slot, uint32_t part) const;
  const ClientTraits& traits(uint32_t client_part) const { return traits_[client_part]; }
  /// Whether what some task is about has been done more than once.
  bool bills_twice(uint32_t database_part) const { return bills_twice_[database_part]; }
  /// How many may hold the lock at once, by what this server's tree says.
  int32_t permits(uint32_t server_part, const std::string& lock_path) const;
  /// Whether this is a ZooKeeper server that can answer a connect request.
  bool answers(uint32_t server_part) const;

  /// Replaces all numbers in a state by their ranks.
  void rank(State& state);
  /// Lets the clients of a state take the places with this number.
  void relabel(State& state, uint32_t places_number, const Relabeling& relabeling);
  /// By client: the zxid of the oldest ephemeral node that its session has there; INT64_MAX: none, as always with Redis.
  const std::vector<zk::Zxid>& oldest_nodes(uint32_t server_part, size_t clients) {
    const bool is_known = server_part < oldest_nodes_.size() && !oldest_nodes_[server_part].empty();
    return is_known ? oldest_nodes_[server_part] : look_for_nodes(server_part, clients);
  }
  /// What a client's part looks like to who does not know one client from another.
  uint64_t colour(uint32_t client_part, Identities& identities) {
    const bool is_known = client_part < colours_.size() && colours_[client_part] != 0;
    return is_known ? colours_[client_part] : look_for_colour(client_part, identities);
  }

  size_t size() const {
    return sessions_.size() + databases_.size() + servers_.size() + redis_.size() + clients_.size();
  }
  size_t bytes() const;

 private:
  template <class T>
  uint32_t number_in(Interned<T>& parts, T& part, uint32_t before);
  void note_traits();
  const std::vector<zk::Zxid>& look_for_nodes(uint32_t server_part, size_t clients);
  uint64_t look_for_colour(uint32_t client_part, Identities& identities);
  uint32_t keep_redis(sim::World& world, uint32_t before);
  void load_redis(uint32_t part, sim::World& world) const;
  bool has_redis() const { return redis_.size() > 0; }

  Numbering numbering_;
  Interned<std::vector<sim::Session>> sessions_;
  Interned<DatabasePart> databases_;
  Interned<sim::Server> servers_;  // of ZooKeeper: one
  Interned<RedisPart> redis_;      // instead of it
  Interned<ClientPart> clients_;
  std::vector<ClientTraits> traits_;                 // by client part
  std::vector<uint64_t> colours_;                    // likewise; 0: not looked at yet
  std::vector<bool> bills_twice_;                    // by database part
  std::vector<std::vector<zk::Zxid>> oldest_nodes_;  // by server part; empty: not looked at yet
  State relabeled_;                                  // while relabeling
};

}  // namespace lockstep::explore
