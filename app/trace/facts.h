// Facts: numbers about a snapshot that lessons, properties and pictures speak of, each computed here and
// nowhere else. In a snapshot's JSON they stand under /facts, and a client's danger and place under
// /clients/ID.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "trace/event.h"
#include "trace/snapshot.h"

namespace lockstep::trace {

/// How a client's belief stands to the truth.
enum class Danger : uint8_t {
  kNone,       ///< they agree
  kBehind,     ///< it has not heard yet; normal
  kDangerous,  ///< it believes that it holds the lock, and does not
};
std::string_view name_of(Danger danger);

/// A crashed process believes nothing, whatever it believed last.
inline bool believes_to_hold(const ClientRow& client) {
  return client.belief == Belief::kHolding && client.process != Process::kCrashed;
}

/// The names of the lock's children that have a sequence number, in queue order: by that number as a
/// signed integer, then by the whole name (two numbers are equal only once the counter is stuck).
std::vector<std::string> queue_of(const Snapshot& snapshot, std::string_view lock_path);

struct HashOfName {
  using is_transparent = void;
  size_t operator()(std::string_view name) const { return std::hash<std::string_view>()(name); }
};
using Places = std::unordered_map<std::string, int64_t, HashOfName, std::equal_to<>>;

/// The truth about the lock at one moment, worked out once for everybody who asks about the same snapshot.
struct Truth {
  std::string lock_path;
  std::vector<std::string> queue;  ///< as queue_of
  bool by_redis = false;           ///< the lock is a key, with no queue and no watches
  int32_t permits = 1;             ///< how many may hold it at once: more than one only of a semaphore
  int32_t version = -1;            ///< of the data at the lock's path; -1: there is no such node
  /// The clients that hold the lock: owners of the first node, or of the readers' nodes before the first writer's, whose
  /// sessions live. Several only if they are readers, or if it is a semaphore.
  std::vector<std::string> holders;
  Places places;  ///< by client: of its first node in the queue, from 0
  /// Of clients that have several nodes there, the others: one forgotten after a lost reply, or of an earlier session.
  std::vector<std::pair<std::string, int64_t>> more_places;
  std::vector<Truth> others = {};  ///< of the other locks that clients name; see locks.h
};
Truth truth_of(const Snapshot& snapshot, std::string_view lock_path);

/// Whether the client holds the lock, whatever it believes.
bool holds_in(const Truth& truth, std::string_view client);

/// Whether the client has no right any more to write with this token: it does not hold the lock, or works by an older
/// version of what it follows.
bool is_stale(const Snapshot& snapshot, const Truth& truth, std::string_view client, int64_t token);

Danger danger_of(const Snapshot& snapshot, const Truth& truth, std::string_view client);
Danger danger_of(const Snapshot& snapshot, std::string_view lock_path, std::string_view client);

/// The client's place in the queue, from 0 (it owns the first node); -1 if it owns no node there.
int64_t place_of(const Truth& truth, std::string_view client);

/// The newest transaction that any server has applied: all up to it is committed. The zxid at which a leader begins its
/// epoch is no transaction's.
zk::Zxid committed_in(const Snapshot& snapshot);

/// At the end of a moment (Trace::ends_moment) they are what a person would say. Within a moment a waiter
/// may count as stuck for the length of a step, because what will wake it is not sent yet.
/// With several locks, `believers`, `workers`, `holders`, `queue_length` and `watches_on_first` are the most of any lock.
struct Facts {
  int64_t believers = 0;  ///< clients that believe that they hold the lock
  int64_t workers = 0;    ///< clients whose job runs, whatever they believe
  int64_t holders = 0;    ///< clients that hold it in truth: 0 or 1, or several readers, or as a semaphore permits
  int64_t dangerous = 0;  ///< clients in danger
  int64_t behind = 0;
  int64_t waiters = 0;        ///< clients that believe that they wait
  int64_t stuck_waiters = 0;  ///< waiters that nothing on its way, armed or unread will ever wake
  int64_t queue_length = 0;
  int64_t chain_breaks = 0;      ///< waiters at rest without a watch on the node that they have to wait for
  int64_t watches_on_first = 0;  ///< watches armed on the first node of the queue
  int64_t messages_in_flight = 0;
  int64_t tasks_unfinished = 0;
  int64_t tasks_unbilled = 0;    ///< done by the table's word, and never billed
  int64_t tasks_overbilled = 0;  ///< billed more than once
  Counters counters;
  int64_t deadlocked = 0;  ///< with several locks: the clients on a cycle of waits

  /// The counters are visited as members of their own: /facts/watch_events.
  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("believers", self.believers);
    visit("workers", self.workers);
    visit("holders", self.holders);
    visit("dangerous", self.dangerous);
    visit("behind", self.behind);
    visit("waiters", self.waiters);
    visit("stuck_waiters", self.stuck_waiters);
    visit("queue_length", self.queue_length);
    visit("chain_breaks", self.chain_breaks);
    visit("watches_on_first", self.watches_on_first);
    visit("messages_in_flight", self.messages_in_flight);
    visit("tasks_unfinished", self.tasks_unfinished);
    visit("tasks_unbilled", self.tasks_unbilled);
    visit("tasks_overbilled", self.tasks_overbilled);
    Counters::each_count(self.counters, visit);
    visit("deadlocked", self.deadlocked);
  }
};

Facts facts_of(const Snapshot& snapshot, std::string_view lock_path);

Facts facts_of(const Snapshot& snapshot, const Truth& truth);

/// True for the kinds of events that change a counter by themselves.
bool is_counted(EventKind kind);

/// Folds one event into the counters. `counters.believers` must count `after`'s already: whoever changes
/// client rows keeps it right (delta.h), since counting all clients at each event would cost too much.
/// A release is a commit that takes nodes away: a delete, or the end of a session that had some; a watch
/// event counts as woken by it if it is its cause.
void count(Counters& counters, const Event& event);

/// How many clients believe that they hold the lock, counted row by row.
int64_t count_believers(const Snapshot& snapshot);

}  // namespace lockstep::trace
