#include "trace/fact_tracker.h"

#include <algorithm>
#include <iterator>

#include "recipes/queue.h"
#include "recipes/single_node_lock.h"
#include "trace/conditions.h"
#include "trace/delta.h"
#include "trace/locks.h"
#include "trace/wait_cycle.h"
#include "trace/waiters.h"

namespace lockstep::trace {
namespace {

void add_count(std::map<std::string, int64_t>& counts, const std::string& key, int64_t change) {
  const auto entry = counts.try_emplace(key).first;
  entry->second += change;
  if (entry->second == 0) counts.erase(entry);
}

bool is_counter(std::string_view name) {
  const Counters counters;
  bool found = false;
  Counters::each_count(counters, [&](std::string_view counter, int64_t) { found = found || counter == name; });
  return found;
}

}  // namespace

scenario::Value FactTracker::value_at(const std::string& pointer) {
  constexpr std::string_view kFacts = "/facts/";
  constexpr std::string_view kClients = "/clients/";
  constexpr std::string_view kDanger = "/danger";
  const std::string_view path = pointer;
  const bool is_fact = path.starts_with(kFacts) && !is_counter(path.substr(kFacts.size()));
  const bool is_of_client = path.starts_with(kClients) && std::count(path.begin(), path.end(), '/') == 3;
  const bool is_danger = is_of_client && path.ends_with(kDanger);
  const bool is_place = is_of_client && path.ends_with("/place");
  if (is_real() || !(is_fact || is_danger || is_place)) return trace::value_at(now_, run_.lock_path(), pointer);

  update();
  if (is_place || (path == "/facts/deadlocked" && run_.has_own_locks())) return cached_value_at(pointer);
  if (is_fact) return fact(path.substr(kFacts.size()));
  const auto share = shares_.find(pointer.substr(kClients.size(), pointer.size() - kClients.size() - kDanger.size()));
  if (share == shares_.end()) return {};
  return std::string(name_of(share->second.danger));
}

bool FactTracker::holds(const scenario::Condition& condition) {
  const auto* other =
      condition.test == scenario::Test::kSameAs ? std::get_if<std::string>(&condition.operand) : nullptr;
  return holds_for(condition, value_at(condition.at), other == nullptr ? scenario::Value() : value_at(*other));
}

scenario::Value FactTracker::cached_value_at(const std::string& pointer) {
  const auto [entry, is_new] = cache_.try_emplace(pointer);
  if (is_new && pointer == "/facts/deadlocked") {
    entry->second = static_cast<int64_t>(circular_waits(now_).size());
  } else if (is_new) {
    entry->second = trace::value_at(now_, run_.lock_path(), pointer);
  }
  return entry->second;
}

void FactTracker::count_locks() {
  facts_.messages_in_flight = std::ssize(now_.messages);
  facts_.believers = facts_.workers = facts_.holders = facts_.queue_length = facts_.watches_on_first = 0;
  for (const auto& [path, lock] : locks_) {
    facts_.believers = std::max(facts_.believers, lock.believers);
    facts_.workers = std::max(facts_.workers, lock.workers);
    facts_.holders = std::max<int64_t>(facts_.holders, std::ssize(truth_for(truth_, path).holders));
    facts_.queue_length = std::max(facts_.queue_length, lock.length);
    const auto watches = watches_by_path_.find(lock.first);
    if (watches != watches_by_path_.end()) facts_.watches_on_first = std::max(facts_.watches_on_first, watches->second);
  }
}

Facts FactTracker::facts() {
  update();
  count_locks();
  Facts facts = facts_;
  facts.counters = now_.counters;
  return facts;
}

scenario::Value FactTracker::fact(std::string_view name) {
  count_locks();
  scenario::Value value;
  Facts::each_field(facts_, [&](std::string_view field, int64_t count) {
    if (field == name) value = count;
  });
  return value;
}

// ---- Noting what an event has changed ----------------------------------------------------------

void FactTracker::start() {
  has_started_ = true;
  const bool by_redis = !now_.servers.empty() && is_redis(now_.servers.begin()->second.role);
  truth_.lock_path = run_.lock_path();
  truth_.by_redis = by_redis;
  locks_.try_emplace(run_.lock_path());
  for (const std::string_view path : own_locks_in(now_)) {
    if (!locks_.try_emplace(std::string(path)).second) continue;
    Truth& other = truth_.others.emplace_back();
    other.lock_path = path;
    other.by_redis = by_redis;
  }
  for (const auto& [path, row] : now_.znodes) read_znode(path);
  for (const auto& [id, row] : now_.watches) read_watch(id);
  for (const auto& [id, row] : now_.messages) read_message(id);
  read_tasks();
  mark_all();
}

void FactTracker::read(int64_t index) {
  if (!has_started_ || index == kNoEvent) return;
  if (truth_.by_redis) are_locks_outdated_ = true;  // A key expires without an event.
  for (const RowRef& row : run_.touched(index)) {
    const std::string id(row.id);
    switch (row.table) {
      case kTableNumber<ClientRow>: outdated_clients_.insert(id); break;
      case kTableNumber<ZnodeRow>: read_znode(id); break;
      case kTableNumber<SessionRow>: read_session(id); break;
      case kTableNumber<WatchRow>: read_watch(id); break;
      case kTableNumber<MessageRow>: read_message(id); break;
      case kTableNumber<TaskRow>: read_tasks(); break;
      default: break;
    }
  }
}

void FactTracker::read_znode(const std::string& path) {
  are_locks_outdated_ = true;
  cache_.clear();
  mark_users_of(path);
  const auto found = path == "/" ? locks_.end() : locks_.find(zk::parent_of(path));
  Node node(0, zk::name_in(path));
  if (found == locks_.end() || !zk::sequence_of(node.second, node.first)) return;

  Lock& lock = found->second;
  const bool reads = recipes::is_reader(node.second);
  if (now_.znodes.contains(path)) {
    lock.queue.insert(node);
    if (!reads) lock.writers.insert(node);
  } else {
    lock.queue.erase(node);
    lock.writers.erase(node);
  }
  // These wait for another node now: the next one and, behind a writer, all readers up to the next writer.
  for (auto next = lock.queue.upper_bound(node); next != lock.queue.end(); ++next) {
    mark_users_of(zk::path_in(found->first, next->second));
    if (reads || !recipes::is_reader(next->second)) break;
  }
}

void FactTracker::read_session(const std::string& id) {
  const SessionRow* session = find(now_.sessions, id);
  if (session != nullptr && session->life == SessionLife::kLive) return;
  if (session != nullptr) outdated_clients_.insert(session->client);
  are_locks_outdated_ = true;
  cache_.clear();
}

void FactTracker::read_watch(const std::string& id) {
  if (const auto known = watches_.extract(id)) count_watch(known.mapped(), -1);
  const WatchRow* watch = find(now_.watches, id);
  if (watch == nullptr) return;
  watches_.emplace(id, *watch);
  count_watch(*watch, 1);
}

void FactTracker::count_watch(const WatchRow& watch, int64_t sign) {
  add_count(watches_by_session_, watch.session, sign);
  add_count(watches_by_path_, watch.path, sign);
  if (watch.table == WatchTable::kData) add_count(data_watches_, watch.session + " " + watch.path, sign);
  if (const SessionRow* session = find(now_.sessions, watch.session)) outdated_clients_.insert(session->client);
}

void FactTracker::read_message(const std::string& id) {
  if (const auto known = messages_.extract(id)) count_message(known.mapped(), -1);
  const MessageRow* message = find(now_.messages, id);
  const LinkRow* link = message != nullptr && can_wake(*message) ? find(now_.links, message->link) : nullptr;
  if (link == nullptr) return;
  messages_.emplace(id, *link);
  count_message(*link, 1);
}

void FactTracker::count_message(const LinkRow& link, int64_t sign) {
  for (const std::string* end : {&link.from, &link.to}) {
    if (!now_.clients.contains(*end)) continue;
    add_count(messages_by_end_, *end, sign);
    outdated_clients_.insert(*end);
  }
}

void FactTracker::read_tasks() {
  Snapshot tasks;
  tasks.tasks = now_.tasks;
  const Facts counted = facts_of(tasks, run_.lock_path());
  facts_.tasks_unfinished = counted.tasks_unfinished;
  facts_.tasks_unbilled = counted.tasks_unbilled;
  facts_.tasks_overbilled = counted.tasks_overbilled;
}

void FactTracker::mark_all() {
  for (const auto& [id, row] : now_.clients) outdated_clients_.insert(id);
}

void FactTracker::mark_users_of(const std::string& path) {
  const auto users = users_.find(path);
  if (users != users_.end()) outdated_clients_.insert(users->second.begin(), users->second.end());
}

// ---- Counting again ----------------------------------------------------------------------------

const Truth& FactTracker::lock_truth() {
  if (is_real()) {
    truth_ = truth_of(now_, run_.lock_path());
  } else {
    are_locks_outdated_ = are_locks_outdated_ || truth_.by_redis;
    update_locks();
  }
  return truth_;
}

void FactTracker::update_locks() {
  if (!has_started_) start();
  if (!std::exchange(are_locks_outdated_, false)) return;
  update_lock(truth_);
  for (Truth& other : truth_.others) update_lock(other);
}

void FactTracker::update() {
  update_locks();
  for (const std::string& id : std::exchange(outdated_clients_, {})) {
    const ClientRow* row = find(now_.clients, id);
    if (row == nullptr) continue;
    Share& known = shares_[id];
    Share share = share_of(id, *row);
    if (share.position != known.position) cache_.clear();
    count_share(id, known, -1);
    count_share(id, share, 1);
    known = std::move(share);
  }
}

void FactTracker::update_lock(Truth& truth) {
  std::vector<std::string> holders;
  if (truth.by_redis) {
    Snapshot keys;
    keys.time_us = now_.time_us;
    keys.servers = now_.servers;
    keys.keys = now_.keys;
    holders = truth_of(keys, truth.lock_path).holders;
  } else {
    const ZnodeRow* parent = find(now_.znodes, truth.lock_path);
    const int32_t permits = parent == nullptr ? 1 : recipes::permits_in(parent->data);
    const int32_t version = parent == nullptr ? -1 : parent->stat.version;
    if (permits != truth.permits || version != truth.version) mark_all();
    truth.permits = permits;
    truth.version = version;
    holders = update_queue(truth);
  }
  std::set_symmetric_difference(holders.begin(), holders.end(), truth.holders.begin(), truth.holders.end(),
                                std::inserter(outdated_clients_, outdated_clients_.end()));
  truth.holders = std::move(holders);
}

/// Returns the lock's holders, sorted.
std::vector<std::string> FactTracker::update_queue(const Truth& truth) {
  Lock& lock = locks_.at(truth.lock_path);
  std::vector<std::string> front;  // the nodes that may hold the lock
  bool only_readers = true;
  for (const Node& node : lock.queue) {
    only_readers = only_readers && recipes::is_reader(node.second);
    if (std::ssize(front) >= truth.permits && !only_readers) break;
    front.push_back(node.second);
  }
  lock.length = std::ssize(lock.queue);
  const std::string single(recipes::SingleNodeLock::kNodeName);
  const ZnodeRow* single_node = find(now_.znodes, zk::path_in(truth.lock_path, single));
  if (front.empty() && single_node != nullptr && !single_node->owner.empty()) {
    front.push_back(single);
    lock.length = 1;
  }
  lock.first = front.empty() ? "" : zk::path_in(truth.lock_path, front.front());

  front.resize(recipes::holders_in(front, truth.permits));
  std::set<std::string> holders;
  for (const std::string& name : front) {
    const SessionRow* session = find(now_.sessions, now_.znodes.at(zk::path_in(truth.lock_path, name)).owner);
    if (session != nullptr && session->life == SessionLife::kLive) holders.insert(session->client);
  }
  return {holders.begin(), holders.end()};
}

FactTracker::Share FactTracker::share_of(const std::string& id, const ClientRow& row) {
  const Truth& truth = truth_for(truth_, row);
  Share share;
  share.position = {.lock = truth.lock_path,
                    .node = row.node,
                    .awaited = row.waits_for.empty() ? "" : zk::path_in(truth.lock_path, row.waits_for),
                    .session = row.session,
                    .belief = row.belief,
                    .process = row.process};
  const bool works = row.works && row.process != Process::kCrashed;
  for (auto& [path, lock] : locks_) {
    if (believes_to_hold(row, path, truth_.lock_path)) share.believed.push_back(&lock);
    if (works && takes_lock(row, path, truth_.lock_path)) share.worked_under.push_back(&lock);
  }
  share.danger = danger_of(now_, truth_, id);
  share.waits = believes_to_wait(row);
  if (!share.waits || truth.by_redis || !is_at_rest(row) || messages_by_end_.contains(id)) return share;
  share.is_stuck = !watches_by_session_.contains(row.session);
  share.breaks_chain = breaks_chain(row, truth);
  return share;
}

/// Whether a waiter lacks a watch on the node that blocks its own.
bool FactTracker::breaks_chain(const ClientRow& row, const Truth& truth) const {
  const Lock& lock = locks_.at(truth.lock_path);
  Node own(0, zk::name_in(row.node));
  if (truth.permits > 1 || !zk::sequence_of(own.second, own.first) || !lock.queue.contains(own)) return false;
  const std::set<Node>& blockers = recipes::is_reader(own.second) ? lock.writers : lock.queue;
  const auto behind = blockers.lower_bound(own);
  if (behind == blockers.begin()) return false;
  return !data_watches_.contains(row.session + " " + zk::path_in(truth.lock_path, std::prev(behind)->second));
}

void FactTracker::count_share(const std::string& id, const Share& share, int64_t sign) {
  for (Lock* lock : share.believed) lock->believers += sign;
  for (Lock* lock : share.worked_under) lock->workers += sign;
  if (share.danger == Danger::kDangerous) facts_.dangerous += sign;
  if (share.danger == Danger::kBehind) facts_.behind += sign;
  if (share.waits) facts_.waiters += sign;
  if (share.is_stuck) facts_.stuck_waiters += sign;
  if (share.breaks_chain) facts_.chain_breaks += sign;
  for (const std::string* path : {&share.position.node, &share.position.awaited}) {
    if (path->empty()) continue;
    std::set<std::string>& users = users_[*path];
    if (sign > 0) {
      users.insert(id);
    } else {
      users.erase(id);
    }
    if (users.empty()) users_.erase(*path);
  }
}

}  // namespace lockstep::trace
