// Evaluates conditions after each event of a run. facts_of() reads every row of a snapshot, which is too slow for that
// if there are many clients, so this counts again only the clients that an event has affected.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenario/condition.h"
#include "trace/facts.h"
#include "trace/trace.h"

namespace lockstep::trace {

/// Gives the same results as value_at() and holds() in conditions.h. It does no work until it is asked for a derived
/// value.
class FactTracker {
 public:
  /// `now` is the snapshot of a cursor over `run`. Both must outlive the tracker.
  FactTracker(const Trace& run, const Snapshot& now) : run_(run), now_(now) {}

  /// Call each time that the cursor has advanced by one event.
  void read(int64_t index);

  /// The same as facts_of(). Requires a run that is not real and has only one lock.
  Facts facts();
  scenario::Value value_at(const std::string& pointer);
  bool holds(const scenario::Condition& condition);
  /// Only a real run's has queues and places. It needs read() only for events that change a znode, a key or a Redis
  /// server, or end a session.
  const Truth& lock_truth();
  /// A real client may name its lock node in any way, which only truth_of() recognizes.
  bool is_real() const { return run_.header().source == Source::kLive || run_.header().source == Source::kSampled; }

 private:
  using Counts = std::map<std::string, int64_t>;  // without zeros
  using Node = std::pair<int32_t, std::string>;   // sequence number and name

  /// The numbered children of one lock's path, and the clients that use the lock.
  struct Lock {
    std::set<Node> queue;
    std::set<Node> writers;  // the part of `queue` that blocks a reader
    std::string first;       // the path of the first node; empty if there is none
    int64_t length = 0;
    int64_t believers = 0;
    int64_t workers = 0;
  };
  /// The parts of a client's row that decide its place in a queue, and whom it waits for.
  struct Position {
    std::string lock;
    std::string node;
    std::string awaited;  // a path
    std::string session;
    Belief belief = Belief::kIdle;
    Process process = Process::kNotStarted;

    bool operator==(const Position&) const = default;
  };
  /// What one client adds to the facts.
  struct Share {
    Position position;
    std::vector<Lock*> believed;
    std::vector<Lock*> worked_under;
    Danger danger = Danger::kNone;
    bool waits = false;
    bool is_stuck = false;
    bool breaks_chain = false;
  };

  void start();
  void read_znode(const std::string& path);
  void read_session(const std::string& id);
  void read_watch(const std::string& id);
  void read_message(const std::string& id);
  void read_tasks();
  void count_watch(const WatchRow& watch, int64_t sign);
  void count_message(const LinkRow& link, int64_t sign);
  void mark_all();
  void mark_users_of(const std::string& path);

  void update_locks();
  void update();
  void update_lock(Truth& truth);
  std::vector<std::string> update_queue(const Truth& truth);
  Share share_of(const std::string& id, const ClientRow& row);
  bool breaks_chain(const ClientRow& row, const Truth& truth) const;
  void count_share(const std::string& id, const Share& share, int64_t sign);
  void count_locks();
  scenario::Value fact(std::string_view name);
  scenario::Value cached_value_at(const std::string& pointer);

  const Trace& run_;
  const Snapshot& now_;
  bool has_started_ = false;
  Facts facts_;
  Truth truth_;                        // without queues and places
  std::map<std::string, Lock> locks_;  // by path
  std::map<std::string, Share> shares_;
  std::map<std::string, std::set<std::string>> users_;  // by path: the clients that own or await that node
  std::map<std::string, WatchRow> watches_;
  std::map<std::string, LinkRow> messages_;  // those that can wake a client
  Counts watches_by_session_;
  Counts watches_by_path_;
  Counts data_watches_;  // by "SESSION PATH"
  Counts messages_by_end_;
  std::set<std::string> outdated_clients_;
  bool are_locks_outdated_ = true;
  std::map<std::string, scenario::Value> cache_;  // by pointer: values that change only with a queue or a Position
};

}  // namespace lockstep::trace
