#include "trace/facts.h"

#include <algorithm>
#include <set>
#include <utility>

#include "recipes/queue.h"
#include "recipes/single_node_lock.h"
#include "trace/locks.h"
#include "trace/wait_cycle.h"
#include "trace/waiters.h"

namespace lockstep::trace {
namespace {

/// True if `path` is a child of the lock's node (not a deeper descendant).
bool is_child(std::string_view path, std::string_view lock_path) {
  const size_t slash = path.rfind('/');
  if (slash == std::string_view::npos) return false;
  return lock_path == "/" ? slash == 0 && path.size() > 1 : path.substr(0, slash) == lock_path;
}

std::string path_in(const std::string& lock_path, std::string_view name) {
  std::string path = lock_path == "/" ? "" : lock_path;
  path += '/';
  path += name;
  return path;
}

/// The client that owns a node through a session; empty if none does.
std::string_view owner_of(const Snapshot& snapshot, const ZnodeRow& znode) {
  const SessionRow* session = find(snapshot.sessions, znode.owner);
  return session && session->life == SessionLife::kLive ? session->client : std::string_view();
}

/// A node of the queue. It points into the snapshot.
struct Queued {
  int32_t number = 0;
  std::string_view name;
  const ZnodeRow* znode = nullptr;
};

/// By number, then name.
std::vector<Queued> queued_in(const Snapshot& snapshot, std::string_view lock_path) {
  std::vector<Queued> queue;
  for (const auto& [path, znode] : snapshot.znodes) {
    if (!is_child(path, lock_path)) continue;
    const std::string_view name = zk::name_in(path);
    int32_t number = 0;
    if (zk::sequence_of(name, number)) queue.push_back({number, name, &znode});
  }
  if (queue.empty()) {  // A single-node lock is a queue of one.
    constexpr std::string_view kName = recipes::SingleNodeLock::kNodeName;
    const ZnodeRow* single = find(snapshot.znodes, path_in(std::string(lock_path), kName));
    if (single != nullptr && !single->owner.empty()) queue.push_back({0, kName, single});
  }
  if (queue.empty()) {  // A user's own lock can give that node any name.
    for (const auto& [path, znode] : snapshot.znodes) {
      const ClientRow* owner = find(snapshot.clients, owner_of(snapshot, znode));
      if (owner != nullptr && owner->pid != 0 && owner->node == path && !recipes::owns_nothing(owner->belief) &&
          is_child(path, lock_path))
        queue.push_back({0, zk::name_in(path), &znode});
    }
  }
  std::sort(queue.begin(), queue.end(), [](const Queued& a, const Queued& b) {
    return a.number != b.number ? a.number < b.number : a.name < b.name;
  });
  return queue;
}

}  // namespace

std::string_view name_of(Danger danger) {
  switch (danger) {
    case Danger::kNone: return "none";
    case Danger::kBehind: return "behind";
    case Danger::kDangerous: return "dangerous";
  }
  return "unknown";
}

// ---- The truth about the lock ------------------------------------------------------------------

std::vector<std::string> queue_of(const Snapshot& snapshot, std::string_view lock_path) {
  std::vector<std::string> names;
  for (const Queued& node : queued_in(snapshot, lock_path)) names.emplace_back(node.name);
  return names;
}

namespace {

/// Who holds a Redis lock: whose value is there, and has not expired, on more than half of those that are masters by
/// Sentinel's word. With one group that is the one master.
void find_redis_holder(const Snapshot& snapshot, Truth& truth) {
  int64_t masters = 0;
  std::map<std::string_view, int64_t> held;
  for (const auto& [id, server] : snapshot.servers) {
    if (server.role != ServerRole::kMaster || server.leader != id) continue;
    ++masters;
    const KeyRow* key = find(snapshot.keys, id + " " + truth.lock_path);
    const bool lives = key != nullptr && (key->expires_us < 0 || snapshot.time_us <= key->expires_us);
    if (lives && server.process != Process::kCrashed && !key->owner.empty()) ++held[key->owner];
  }
  for (const auto& [client, count] : held) {
    if (2 * count > masters) truth.holders.emplace_back(client);
  }
}

Truth truth_of_one(const Snapshot& snapshot, std::string_view lock_path) {
  const std::vector<Queued> queue = queued_in(snapshot, lock_path);
  Truth truth;
  truth.lock_path = lock_path;
  truth.by_redis = !snapshot.servers.empty() && is_redis(snapshot.servers.begin()->second.role);
  if (truth.by_redis) {
    find_redis_holder(snapshot, truth);
    return truth;
  }
  truth.queue.reserve(queue.size());
  truth.places.reserve(queue.size());
  for (const Queued& node : queue) truth.queue.emplace_back(node.name);
  if (const ZnodeRow* path = find(snapshot.znodes, lock_path)) {
    truth.permits = recipes::permits_in(path->data);
    truth.version = path->stat.version;
  }
  const size_t holding = recipes::holders_in(truth.queue, truth.permits);
  for (size_t place = 0; place < queue.size(); ++place) {
    const std::string_view owner = owner_of(snapshot, *queue[place].znode);
    if (owner.empty()) continue;
    if (!truth.places.emplace(owner, static_cast<int64_t>(place)).second) {
      truth.more_places.emplace_back(owner, place);
    } else if (place < holding) {
      truth.holders.emplace_back(owner);
    }
  }
  return truth;
}

}  // namespace

Truth truth_of(const Snapshot& snapshot, std::string_view lock_path) {
  Truth truth = truth_of_one(snapshot, lock_path);
  for (const std::string_view path : own_locks_in(snapshot)) {
    if (path != lock_path) truth.others.push_back(truth_of_one(snapshot, path));
  }
  return truth;
}

bool holds_in(const Truth& truth, std::string_view client) {
  return std::find(truth.holders.begin(), truth.holders.end(), client) != truth.holders.end();
}

bool is_stale(const Snapshot& snapshot, const Truth& truth, std::string_view client, int64_t token) {
  const ClientRow* row = find(snapshot.clients, client);
  const bool follows = row != nullptr && recipes::owns_nothing(row->belief);
  if (follows) return token != -1 && token < truth.version;
  return row == nullptr ? !holds_in(truth, client) : !holds_all(truth, client, *row);
}

int64_t place_of(const Truth& truth, std::string_view client) {
  const auto found = truth.places.find(client);
  return found == truth.places.end() ? -1 : found->second;
}

zk::Zxid committed_in(const Snapshot& snapshot) {
  zk::Zxid committed = 0;
  for (const auto& [id, server] : snapshot.servers) {
    if ((server.zxid & UINT32_MAX) != 0) committed = std::max(committed, server.zxid);
  }
  return committed;
}

// ---- Danger ------------------------------------------------------------------------------------

namespace {

/// It has not heard that its session is over.
bool is_session_over_unheard(const Snapshot& snapshot, const ClientRow& client) {
  if (client.connection == Connection::kExpired || client.connection == Connection::kClosed) return false;
  const SessionRow* session = find(snapshot.sessions, client.session);
  return session && session->life != SessionLife::kLive;
}

/// It counts on a node that is not there any more: its own, or the one that it waits for.
bool counts_on_vanished_node(const Snapshot& snapshot, const Truth& truth, const ClientRow& client) {
  const bool queues = client.belief == Belief::kAcquiring || client.belief == Belief::kWaiting ||
                      client.belief == Belief::kSuspended || client.belief == Belief::kReleasing;
  if (queues && !client.node.empty() && !find(snapshot.znodes, client.node)) return true;
  return client.belief == Belief::kWaiting && !client.waits_for.empty() &&
         !find(snapshot.znodes, path_in(truth_for(truth, client).lock_path, client.waits_for));
}

}  // namespace

Danger danger_of(const Snapshot& snapshot, const Truth& truth, std::string_view id) {
  const ClientRow* client = find(snapshot.clients, id);
  if (!client || client->process == Process::kCrashed || client->process == Process::kNotStarted) {
    return Danger::kNone;
  }
  if (client->belief == Belief::kUntold) return Danger::kNone;
  const bool holds = holds_all(truth, id, *client);
  if (believes_to_hold(*client)) return holds ? Danger::kNone : Danger::kDangerous;
  // Who releases knows what it has, and what it has asked for. Who queues for nothing has only made a node.
  if (holds && client->belief != Belief::kReleasing && !recipes::owns_nothing(client->belief)) return Danger::kBehind;
  if (is_session_over_unheard(snapshot, *client)) return Danger::kBehind;
  if (truth.by_redis) return Danger::kNone;
  if (client->belief == Belief::kFollowing && client->token < truth.version) return Danger::kBehind;
  return counts_on_vanished_node(snapshot, truth, *client) ? Danger::kBehind : Danger::kNone;
}

Danger danger_of(const Snapshot& snapshot, std::string_view lock_path, std::string_view client) {
  return danger_of(snapshot, truth_of(snapshot, lock_path), client);
}

// ---- Counting over the run ---------------------------------------------------------------------

bool is_counted(EventKind kind) {
  switch (kind) {
    case EventKind::kCommitted:
    case EventKind::kWatchFired:
    case EventKind::kSessionExpired:
    case EventKind::kSessionClosed:
    case EventKind::kAcquired:
    case EventKind::kWriteAccepted:
    case EventKind::kWriteRefused: return true;
    default: return false;
  }
}

namespace {

void count_grant(Counters& counters, int64_t token) {
  ++counters.grants;
  if (token < counters.token_granted_max) ++counters.grants_out_of_order;
  counters.token_granted_max = std::max(counters.token_granted_max, token);
}

/// True for the commits that take nodes away. A session's end is told as what it is, with the first of
/// its nodes; without a node it released nothing.
bool is_release(const Event& event) {
  const std::string& what = event.data.what;
  if (event.kind == EventKind::kCommitted) return what == "delete" || what == "closeSession";
  const bool ends = event.kind == EventKind::kSessionExpired || event.kind == EventKind::kSessionClosed;
  return ends && !event.data.path.empty();
}

void count_release(Counters& counters, const Event& event) {
  counters.last_release = event.index;
  counters.woken_by_last_release = 0;
}

void count_watch_event(Counters& counters, int64_t cause) {
  ++counters.watch_events;
  if (cause != kNoEvent && cause == counters.last_release) ++counters.woken_by_last_release;
}

}  // namespace

void count(Counters& counters, const Event& event) {
  counters.believers_max = std::max(counters.believers_max, counters.believers);
  if (!is_counted(event.kind)) return;
  const bool stale = event.data.stale;
  if (is_release(event)) count_release(counters, event);
  if (event.kind == EventKind::kWatchFired) count_watch_event(counters, event.cause);
  if (event.kind == EventKind::kSessionExpired) ++counters.sessions_expired;
  if (event.kind == EventKind::kAcquired) count_grant(counters, event.data.token);
  if (event.kind == EventKind::kWriteAccepted) {
    ++counters.writes_accepted;
    if (stale) ++counters.stale_writes_accepted;
    if (event.data.what.ends_with(kAgain)) ++counters.writes_repeated;
  }
  if (event.kind == EventKind::kWriteRefused) {
    ++counters.writes_refused;
    if (stale) ++counters.stale_writes_refused;
  }
}

int64_t count_believers(const Snapshot& snapshot) {
  return std::count_if(snapshot.clients.begin(), snapshot.clients.end(),
                       [](const auto& entry) { return believes_to_hold(entry.second); });
}

// ---- Facts -------------------------------------------------------------------------------------

namespace {

using Names = std::set<std::string_view>;

/// Sessions that have a watch armed somewhere.
Names watching_sessions(const Snapshot& snapshot) {
  Names sessions;
  for (const auto& [id, watch] : snapshot.watches) sessions.insert(watch.session);
  return sessions;
}

/// Clients to which or from which a message is under way that something will follow from.
Names expecting_clients(const Snapshot& snapshot) {
  Names clients;
  for (const auto& [id, message] : snapshot.messages) {
    const LinkRow* link = find(snapshot.links, message.link);
    if (!link || !can_wake(message)) continue;
    clients.insert(link->from);
    clients.insert(link->to);
  }
  return clients;
}

/// Where each node of the queue stands in it.
std::map<std::string_view, size_t> places_in(const std::vector<std::string>& queue) {
  std::map<std::string_view, size_t> places;
  for (size_t place = 0; place < queue.size(); ++place) places.emplace(queue[place], place);
  return places;
}

/// (session, path) of each armed data watch.
std::set<std::pair<std::string_view, std::string_view>> data_watches(const Snapshot& snapshot) {
  std::set<std::pair<std::string_view, std::string_view>> watches;
  for (const auto& [id, watch] : snapshot.watches) {
    if (watch.table == WatchTable::kData) watches.emplace(watch.session, watch.path);
  }
  return watches;
}

void count_waiters(const Snapshot& snapshot, const Truth& all, const Truth& truth, Facts& facts) {
  if (truth.by_redis) {  // They ask again by themselves.
    for (const auto& [id, client] : snapshot.clients) facts.waiters += believes_to_wait(client) ? 1 : 0;
    return;
  }
  const Names watching = watching_sessions(snapshot);
  const Names expecting = expecting_clients(snapshot);
  const auto places = places_in(truth.queue);
  const auto watches = data_watches(snapshot);
  for (const auto& [id, client] : snapshot.clients) {
    if (!believes_to_wait(client) || &truth_for(all, client) != &truth) continue;
    ++facts.waiters;
    if (!is_at_rest(client) || expecting.count(id) > 0) continue;  // It is about to do something.
    if (watching.count(client.session) == 0) ++facts.stuck_waiters;
    const auto place = places.find(zk::name_in(client.node));
    if (client.node.empty() || place == places.end() || truth.permits > 1) continue;
    const auto blocker = recipes::blocker_of(truth.queue, place->second);
    if (!blocker) continue;
    if (watches.count({client.session, path_in(truth.lock_path, truth.queue[*blocker])}) == 0) ++facts.chain_breaks;
  }
}

/// `lock` is `all` or one of its others.
void count_lock(const Snapshot& snapshot, const Truth& all, const Truth& lock, Facts& facts) {
  int64_t believers = 0;
  int64_t workers = 0;
  for (const auto& [id, client] : snapshot.clients) {
    if (believes_to_hold(client, lock.lock_path, all.lock_path)) ++believers;
    const bool works = client.works && client.process != Process::kCrashed;
    if (works && takes_lock(client, lock.lock_path, all.lock_path)) ++workers;
  }
  facts.believers = std::max(facts.believers, believers);
  facts.workers = std::max(facts.workers, workers);
  facts.holders = std::max(facts.holders, static_cast<int64_t>(lock.holders.size()));
  facts.queue_length = std::max(facts.queue_length, static_cast<int64_t>(lock.queue.size()));
  count_waiters(snapshot, all, lock, facts);
  if (lock.queue.empty()) return;
  const std::string first = path_in(lock.lock_path, lock.queue.front());
  const int64_t watches = std::count_if(snapshot.watches.begin(), snapshot.watches.end(),
                                        [&](const auto& watch) { return watch.second.path == first; });
  facts.watches_on_first = std::max(facts.watches_on_first, watches);
}

}  // namespace

Facts facts_of(const Snapshot& snapshot, const Truth& truth) {
  Facts facts;
  facts.counters = snapshot.counters;
  facts.messages_in_flight = static_cast<int64_t>(snapshot.messages.size());
  for (const auto& [id, client] : snapshot.clients) {
    const Danger danger = danger_of(snapshot, truth, id);
    if (danger == Danger::kDangerous) ++facts.dangerous;
    if (danger == Danger::kBehind) ++facts.behind;
  }
  for (const auto& [key, task] : snapshot.tasks) {
    const bool done = task.state == TaskState::kSucceeded;
    if (!done) ++facts.tasks_unfinished;
    if (done && task.bills == 0) ++facts.tasks_unbilled;
    if (task.bills > 1) ++facts.tasks_overbilled;
  }
  count_lock(snapshot, truth, truth, facts);
  for (const Truth& other : truth.others) count_lock(snapshot, truth, other, facts);
  if (has_own_locks(snapshot)) facts.deadlocked = static_cast<int64_t>(circular_waits(snapshot).size());
  return facts;
}

Facts facts_of(const Snapshot& snapshot, std::string_view lock_path) {
  return facts_of(snapshot, truth_of(snapshot, lock_path));
}

}  // namespace lockstep::trace
