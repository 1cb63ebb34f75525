// Builds a Summary one event at a time. Only this folder includes it.
#pragma once

#include <algorithm>
#include <utility>

#include "recipes/queue.h"
#include "recipes/traits.h"
#include "scenario/locks.h"
#include "trace/locks.h"
#include "trace/summary/holder_tracker.h"
#include "trace/summary/summary.h"

namespace lockstep::trace {

/// Finds the periods in which a group of clients is larger than a lock allows. Readers may share it.
class OverlapTracker {
 public:
  void set(const std::string& client, bool inside, bool reads) {
    readers_.erase(client);
    writers_.erase(client);
    if (!inside) return;
    auto& group = reads ? readers_ : writers_;
    group.insert(client);
    if (is_open()) overlaps_.back().clients.insert(client);
  }

  void check(size_t permits, TimeUs now_us) {
    if (!writers_.empty()) empty_since_us_.reset();
    if (writers_.empty() && !empty_since_us_) empty_since_us_ = now_us;
    const bool too_many = !writers_.empty() && readers_.size() + writers_.size() > permits;
    if (too_many && !is_open()) {
      overlaps_.push_back({writers_, {now_us}});
      overlaps_.back().clients.insert(readers_.begin(), readers_.end());
    } else if (!too_many && is_open()) {
      overlaps_.back().period.to_us = now_us;
    }
  }

  std::optional<TimeUs> empty_since_us() const { return empty_since_us_; }
  /// How many are in the group now.
  size_t size() const { return readers_.size() + writers_.size(); }
  std::vector<std::string> members() const {
    std::set<std::string, ShorterFirst> all = writers_;
    all.insert(readers_.begin(), readers_.end());
    return {all.begin(), all.end()};
  }
  const Overlap* open_overlap() const { return is_open() ? &overlaps_.back() : nullptr; }
  std::vector<Overlap> take_overlaps() { return std::move(overlaps_); }

 private:
  bool is_open() const { return !overlaps_.empty() && !overlaps_.back().period.to_us; }

  std::set<std::string, ShorterFirst> readers_;
  std::set<std::string, ShorterFirst> writers_;
  std::vector<Overlap> overlaps_;
  std::optional<TimeUs> empty_since_us_;
};

/// Follows the holders, overlaps and incidents of each lock, up to the last event that it has read.
class Summarizer {
 public:
  /// Its holders according to the servers, to the clients, and to what the clients do.
  struct Lock {
    HolderTracker holders;
    OverlapTracker believers = {};
    OverlapTracker workers = {};
    OverlapTracker users = {};  ///< believers and workers together
    bool is_election = false;
  };

  explicit Summarizer(const Trace& trace) : trace_(trace), cursor_(trace), incidents_(trace) {
    Snapshot::each_table(now(), [&](const char* name, const auto&) { tables_.emplace_back(name); });
    const scenario::Scenario& scenario = trace.header().scenario;
    for (const std::string& path : scenario::locks_of(scenario)) newcomer_.lock = &lock_at(path);
    for (const scenario::ClientSpec& spec : scenario.clients) {
      const recipes::Traits traits = recipes::traits_of(spec.options);
      newcomer_.queues = traits.contends && !recipes::speaks_redis(spec.options);
      newcomer_.works_alone = traits.contends || !(traits.follows || traits.needs_tasks);
      counts_permits_ = counts_permits_ || traits.counts_permits;
      if (traits.elects && !traits.needs_tasks) lock_at(scenario::fenced_lock_of(scenario, spec)).is_election = true;
      clients_[spec.id] = newcomer_;
    }
    for (const auto& [id, row] : now().clients) update_client(id);
    update_locks();
  }

  const Snapshot& now() const { return cursor_.snapshot(); }
  const std::map<std::string, Lock>& locks() const { return locks_; }
  const IncidentFinder& incidents() const { return incidents_; }
  /// The clients whose rows the last event has changed.
  const std::vector<std::string>& changed_clients() const { return changed_clients_; }

  /// Call for each event in order.
  void read_event(int64_t index) {
    for (auto& [path, lock] : locks_) lock.holders.expire_keys(now(), trace_.time_at(index));
    cursor_.seek(index);
    changed_clients_.clear();
    incidents_.read_event(index, now());
    for (const RowRef& row : trace_.touched(index)) {
      update_row(tables_[row.table], row.id);
      incidents_.read_row(index, tables_[row.table], row.id, now());
    }
    const EventKind kind = trace_.kind_at(index);
    holders_changed_ = holders_changed_ || kind == EventKind::kAcquired;
    if (kind == EventKind::kLine && trace_.has_own_locks() && trace_.event(index).data.what == "next")
      summary_.waiting_since[trace_.lane_at(index)] = now().time_us;  // It asks for its next lock.
    if (kind == EventKind::kWriteAccepted || kind == EventKind::kWriteRefused) {
      Event write = trace_.event(index);
      if (write.data.stale) summary_.stale_writes.push_back(std::move(write));
    }
    // The order of the changes within one sample is unknown.
    if (trace_.header().source != Source::kSampled || trace_.ends_moment(index)) update_locks();
  }

  Summary take_summary() {
    for (auto& [path, lock] : locks_) {
      LockSummary& found = summary_.locks[path];
      found = {lock.holders.take_holdings(), lock.believers.take_overlaps(), lock.workers.take_overlaps()};
      if (lock.is_election) found.no_leader_since_us = leaderless_since(found, lock.believers.empty_since_us());
    }
    summary_.incidents = incidents_.take_incidents();
    return std::move(summary_);
  }

 private:
  /// How a client uses its lock.
  struct Client {
    Lock* lock = nullptr;
    bool queues = true;       // its znode shows which lock it uses, and how
    bool works_alone = true;  // shard and task workers are meant to work at the same time
    bool reads = false;
  };

  /// A leader that has lost its node does not lead, even if it learns that only later.
  static std::optional<TimeUs> leaderless_since(const LockSummary& lock, std::optional<TimeUs> no_believer_since_us) {
    if (lock.holdings.empty()) return no_believer_since_us;
    const std::optional<TimeUs> no_holder_since_us = lock.holdings.back().period.to_us;
    if (!no_holder_since_us) return no_believer_since_us;
    return std::min(*no_holder_since_us, no_believer_since_us.value_or(INT64_MAX));
  }

  Lock& lock_at(const std::string& path) {
    const auto found = locks_.find(path);
    return found != locks_.end() ? found->second : locks_.emplace(path, Lock{{path, now()}}).first->second;
  }

  void update_row(std::string_view table, std::string_view id) {
    if (table == "clients") {
      update_client(changed_clients_.emplace_back(id));
    } else if (table == "znodes") {
      for (auto& [path, lock] : locks_) lock.holders.update_node(id, now());
      holders_changed_ = true;
    } else if (table == "sessions") {
      const SessionRow* session = find(now().sessions, id);
      holders_changed_ = holders_changed_ || session == nullptr || session->life != SessionLife::kLive;
    } else if (table == "keys" || (table == "servers" && !now().keys.empty())) {
      holders_changed_ = true;
    }
  }

  void update_client(const std::string& id) {
    Client& client = clients_.try_emplace(id, newcomer_).first->second;
    client.lock->believers.set(id, false, false);
    client.lock->workers.set(id, false, false);
    client.lock->users.set(id, false, false);
    const ClientRow* row = find(now().clients, id);
    const bool alive = row != nullptr && row->process != Process::kCrashed;
    if (alive && (row->belief == Belief::kAcquiring || row->belief == Belief::kWaiting)) {
      summary_.waiting_since.try_emplace(id, now().time_us);
    } else {
      summary_.waiting_since.erase(id);
    }
    if (trace_.has_own_locks()) return update_each_lock(id, alive ? *row : ClientRow(), client.works_alone);
    if (!alive) return;
    if (client.queues && row->node.starts_with('/') && row->node != trace_.lock_path()) {
      // A queue further below the lock path, such as a semaphore's gate, is part of that lock.
      const bool below = trace_.lock_path() == "/" || row->node.starts_with(trace_.lock_path() + "/");
      client.lock = &lock_at(below ? trace_.lock_path() : zk::parent_of(row->node));
      client.reads = recipes::is_reader(zk::name_in(row->node));
    }
    set_use(*client.lock, id, believes_to_hold(*row), row->works && client.works_alone, client.reads);
  }

  static void set_use(Lock& lock, const std::string& id, bool believes, bool works, bool reads) {
    lock.believers.set(id, believes, reads);
    lock.workers.set(id, works, reads);
    lock.users.set(id, believes || works, reads);
  }

  void update_each_lock(const std::string& id, const ClientRow& row, bool works_alone) {
    const bool reads = !row.node.empty() && recipes::is_reader(zk::name_in(row.node));
    for (auto& [path, lock] : locks_) {
      set_use(lock, id, believes_to_hold(row, path, trace_.lock_path()),
              row.works && works_alone && takes_lock(row, path, trace_.lock_path()), reads);
    }
  }

  void update_locks() {
    for (auto& [path, lock] : locks_) {
      if (holders_changed_) lock.holders.update_holders(now());
      const ZnodeRow* semaphore = counts_permits_ ? find(now().znodes, path) : nullptr;
      const auto permits = static_cast<size_t>(semaphore == nullptr ? 1 : recipes::permits_in(semaphore->data));
      lock.believers.check(permits, now().time_us);
      lock.workers.check(permits, now().time_us);
      lock.users.check(permits, now().time_us);
    }
    holders_changed_ = false;
  }

  const Trace& trace_;
  Cursor cursor_;
  IncidentFinder incidents_;
  std::vector<std::string_view> tables_;  // names by RowRef::table
  std::map<std::string, Lock> locks_;
  std::map<std::string, Client> clients_;
  std::vector<std::string> changed_clients_;
  Client newcomer_;  // a client that is added during a run copies the scenario's last one
  bool counts_permits_ = false;
  bool holders_changed_ = false;
  Summary summary_;
};

}  // namespace lockstep::trace
