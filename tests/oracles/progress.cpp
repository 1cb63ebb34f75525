#include "oracles/progress.h"

#include <algorithm>
#include <map>
#include <set>

#include "oracles/clients.h"

namespace lockstep::oracles {
namespace {

using trace::Belief;
using trace::ClientRow;
using trace::Process;

constexpr int kReleasesMax = 10;  // more than the rounds of all clients

bool has_finished(const ClientRow& row) {
  if (row.process == Process::kNotStarted || row.process == Process::kCrashed) return false;
  const std::set<Belief> last = {Belief::kReleased, Belief::kTimedOut, Belief::kCancelled, Belief::kFailed};
  return row.belief != Belief::kIdle && (row.line == 0 || last.contains(row.belief));
}

bool needs_service(const scenario::ClientSpec& spec) {
  return options_as<recipes::NoLockOptions>(spec) == nullptr && options_as<recipes::TaskWorkerOptions>(spec) == nullptr;
}

bool is_blocked(const trace::Snapshot& now, const std::string& one, const std::string& other) {
  const auto blocked = [](const trace::LinkRow& link) { return link.cut || link.held; };
  return blocked(now.links.at(one + ">" + other)) || blocked(now.links.at(other + ">" + one));
}

/// A server hears the client, but its replies do not arrive.
bool is_deaf(const trace::Snapshot& now, const std::string& client) {
  return std::any_of(now.links.begin(), now.links.end(), [&](const auto& entry) {
    const trace::LinkRow& link = entry.second;
    if (link.to != client || !now.servers.contains(link.from) || !(link.cut || link.held)) return false;
    const trace::LinkRow& back = now.links.at(client + ">" + link.from);
    return !back.cut && !back.held;
  });
}

bool is_master(const std::string& id, const trace::ServerRow& server) { return server.leader == id; }

bool is_up(const trace::ServerRow& server) { return server.process == Process::kRunning && server.serving; }

/// No server, no quorum or no master.
bool lacks_servers(const trace::Trace& run, const trace::Snapshot& now) {
  const bool is_redis = scenario::uses_redis(run.header().scenario);
  int masters = 0;
  int up = 0;
  for (const auto& [id, server] : now.servers) {
    const bool leads = server.role == trace::ServerRole::kStandalone || server.role == trace::ServerRole::kLeading;
    if (is_redis ? !is_master(id, server) : !leads) continue;
    ++masters;
    up += is_up(server) ? 1 : 0;
  }
  return is_redis ? 2 * up <= masters : up == 0;
}

/// Whether the client can exchange messages with the servers that it needs for a lock.
bool reaches_service(const trace::Snapshot& now, const std::string& client, bool is_redis) {
  int needed = 0;
  int reached = 0;
  for (const auto& [id, server] : now.servers) {
    if (is_redis && !is_master(id, server)) continue;
    ++needed;
    reached += is_up(server) && !is_blocked(now, client, id) ? 1 : 0;
  }
  return is_redis ? 2 * reached > needed : reached > 0;
}

/// Classifies the clients and locks at the end of a long run.
class Outcome {
 public:
  explicit Outcome(const LongRun& run)
      : run_(run.trace), end_(run.trace.last()), is_cut_off_(run.is_cut_off), is_down_(is_service_down(run_, end_)) {
    for (const auto& [id, row] : end_.clients) {
      if (!holds_by_design(id, row)) continue;
      holders_.push_back(id);
      for (const std::string& lock : locks_wanted(run_, id)) ++in_use_[lock];
    }
    for (size_t pass = 0; pass < end_.clients.size(); ++pass) add_locks_of_waiters();
  }

  /// Those that really hold their lock, and are meant to until they are told otherwise.
  const std::vector<std::string>& holders() const { return holders_; }

  Expectation blockage() const {
    Expectation found;
    for (const auto& [id, row] : end_.clients)
      found.raise(stuck(id, row), is_down_ ? "the service is down" : "a client never gets on");
    for (const auto& [path, node] : end_.znodes) found.raise(left_behind(path, node), "a node is left behind");
    for (const auto& [id, key] : end_.keys) found.raise(left_behind(key), "a key is left behind");
    return found;
  }

  Truth leaderless() const {
    Truth truth = Truth::kFine;
    for (const auto& [id, row] : end_.clients) {
      const auto* election = options_as<recipes::LeaderElectionOptions>(spec_in(run_, id));
      if (election == nullptr || !holders_.empty()) continue;
      const bool is_needed = election->term == recipes::Term::kUntilClosed;
      if (is_needed && row.process == Process::kCrashed) truth = Truth::kDoubtful;  // A victim, but out for good.
      if (!has_finished(row)) continue;
      const bool dropped_out = row.belief != Belief::kReleased && !was_told_to_stop(id) && !has_done_its_job(id, row);
      if (is_needed && dropped_out) return Truth::kBroken;
      if (dropped_out || (is_needed && !was_told_to_stop(id))) truth = Truth::kDoubtful;
    }
    return truth;
  }

 private:
  bool was_told_to_stop(const std::string& id) const {
    const std::vector<scenario::Intervention> actions = actions_in(run_);
    return std::any_of(actions.begin(), actions.end(), [&](const scenario::Intervention& done) {
      return done.target == id &&
             (done.action == scenario::Action::kRelease || done.action == scenario::Action::kCancel);
    });
  }

  /// A candidate that works without being elected leaves the queue when its only job ends.
  bool has_done_its_job(const std::string& id, const ClientRow& row) const {
    const auto* election = options_as<recipes::LeaderElectionOptions>(spec_in(run_, id));
    if (election->term != recipes::Term::kWhileWorking || row.belief != Belief::kCancelled) return false;
    for (int64_t index = 0; index < run_.size(); ++index) {
      if (run_.kind_at(index) == trace::EventKind::kDisconnected && run_.lane_at(index) == id) return false;
    }
    return true;
  }

  bool owns_something(const std::string& id, const ClientRow& row) const {
    const auto is_own = [&](const auto& key) { return key.second.owner == id; };
    return end_.znodes.contains(row.node) || std::any_of(end_.keys.begin(), end_.keys.end(), is_own);
  }

  bool holds_by_design(const std::string& id, const ClientRow& row) const {
    const bool holds = row.process == Process::kRunning && row.belief == Belief::kHolding && !has_finished(row);
    return holds && holds_for_ever(id) && !row.works && !is_down_ && owns_something(id, row);
  }

  bool holds_for_ever(const std::string& id) const {
    const scenario::ClientSpec& spec = spec_in(run_, id);
    const auto* election = options_as<recipes::LeaderElectionOptions>(spec);
    return spec.job.until_told || (election != nullptr && election->term == recipes::Term::kUntilClosed);
  }

  /// How many clients use the lock that this one waits for, or wait for a good reason while they hold it.
  int users_ahead_of(const std::string& id, const ClientRow& row) const {
    const std::vector<std::string> locks = locks_wanted(run_, id);
    const bool waits = row.belief == Belief::kWaiting || row.belief == Belief::kAcquiring;
    const auto next = static_cast<size_t>(row.locks_held);
    return waits && next < locks.size() && in_use_.contains(locks[next]) ? in_use_.at(locks[next]) : 0;
  }

  void add_locks_of_waiters() {
    for (const auto& [id, row] : end_.clients) {
      if (row.process != Process::kRunning || users_ahead_of(id, row) == 0) continue;
      std::vector<std::string> held = locks_wanted(run_, id);
      held.resize(static_cast<size_t>(row.locks_held));
      for (const std::string& lock : held) in_use_[lock] = 1;
    }
  }

  /// How far the client's own links explain that it does not get on: kFine if they do.
  Truth despite_own_links(const std::string& id, const ClientRow& row) const {
    const bool lacks_database = is_blocked(end_, id, run_.header().scenario.resource.id);
    const bool uses_database = row.works || row.belief == Belief::kHolding || row.belief == Belief::kWorking;
    if (lacks_database && uses_database) return Truth::kFine;
    size_t blocked = 0;
    size_t reachable = 0;
    for (const auto& [server, state] : end_.servers) {
      blocked += is_blocked(end_, id, server) ? 1 : 0;
      const bool answers = is_up(state) && (!trace::is_redis(state.role) || is_master(server, state));
      reachable += answers && !is_blocked(end_, id, server) ? 1 : 0;
    }
    if (blocked == 0) return lacks_database ? Truth::kDoubtful : Truth::kBroken;
    return reachable == 0 && !is_service_isolated() ? Truth::kFine : Truth::kDoubtful;
  }

  /// A partition around the servers cuts the clients' own links, but also takes the service from all of them.
  bool is_service_isolated() const {
    const std::vector<scenario::Intervention> actions = actions_in(run_);
    return std::any_of(actions.begin(), actions.end(), [&](const scenario::Intervention& done) {
      return done.action == scenario::Action::kPartition && end_.servers.contains(scenario::members_of(done.target)[0]);
    });
  }

  Truth stuck(const std::string& id, const ClientRow& row) const {
    if (row.process != Process::kRunning || has_finished(row)) return Truth::kFine;
    const scenario::ClientSpec& spec = spec_in(run_, id);
    const auto* watcher = options_as<recipes::ConfigWatchOptions>(spec);
    if (watcher != nullptr && watcher->changes.empty() && row.belief == Belief::kFollowing) {
      const bool is_behind = row.token != end_.znodes.at(run_.lock_path()).stat.version;
      return is_down_ || is_behind ? Truth::kDoubtful : Truth::kFine;  // It goes on with what it has.
    }
    if (is_down_ && needs_service(spec)) {
      const bool awaits_database = row.works && is_blocked(end_, id, run_.header().scenario.resource.id);
      const bool needs_no_lock = awaits_database && !scenario::contends(spec);
      // If no client tries to reach the servers any more, the run ends before its timeouts have passed.
      const bool ends_early = !is_cut_off_ && !lacks_servers(run_, end_);
      return only_cleans_up(id, row) || needs_no_lock || ends_early ? Truth::kDoubtful : Truth::kBroken;
    }
    if (row.belief == Belief::kHolding && holds_for_ever(id) && !row.works) return Truth::kFine;
    const int ahead = users_ahead_of(id, row);
    if (ahead >= permits_of(run_)) return Truth::kFine;
    const bool is_unclear = only_cleans_up(id, row) || (ahead > 0 && believers() >= permits_of(run_));
    return std::min(despite_own_links(id, row), is_unclear ? Truth::kDoubtful : Truth::kBroken);
  }

  int believers() const {
    const auto believes = [](const auto& client) { return client.second.belief == Belief::kHolding; };
    return static_cast<int>(std::count_if(end_.clients.begin(), end_.clients.end(), believes));
  }

  /// Its caller has been told that the lock is lost or the time is up, so only the deletion of its node is left.
  bool only_cleans_up(const std::string& id, const ClientRow& row) const {
    if (row.belief != Belief::kReleasing) return row.belief == Belief::kLost;
    for (int64_t index = run_.size() - 1; index >= 0; --index) {
      if (run_.kind_at(index) == trace::EventKind::kTimedOut && run_.lane_at(index) == id) return true;
    }
    return false;
  }

  Truth left_behind(const std::string& path, const trace::ZnodeRow& node) const {
    if (node.owner.empty()) return Truth::kFine;
    const std::string& owner = end_.sessions.at(node.owner).client;
    const ClientRow& row = end_.clients.at(owner);
    for (const std::string& lock : locks_wanted(run_, owner)) {
      if (!path.starts_with(lock + "/")) continue;
      const bool is_forgotten = has_finished(row) || row.session != node.owner;
      // The run may end before a session that nobody keeps alive expires.
      const bool is_kept = row.connection == trace::Connection::kConnected && row.session == node.owner;
      const bool may_expire =
          !is_kept || is_down_ || row.process == Process::kPaused || despite_own_links(owner, {}) != Truth::kBroken;
      if (is_forgotten) return may_expire || in_use_.contains(lock) ? Truth::kDoubtful : Truth::kBroken;
    }
    return Truth::kFine;
  }

  Truth left_behind(const trace::KeyRow& key) const {
    const trace::ServerRow& server = end_.servers.at(key.server);
    if (key.key != run_.lock_path() || !is_master(key.server, server) || !is_up(server)) return Truth::kFine;
    const bool is_renewed = is_cut_off_ && key.expires_us > end_.time_us;
    if (key.expires_us != -1 && !is_renewed) return Truth::kFine;
    const auto is_user = [](const auto& client) {
      const ClientRow& row = client.second;
      return row.process != Process::kCrashed && row.belief == Belief::kHolding && !has_finished(row);
    };
    const auto owner = end_.clients.find(key.owner);
    if (owner != end_.clients.end() && is_user(*owner)) return Truth::kFine;
    const bool may_be_shared = std::any_of(end_.clients.begin(), end_.clients.end(), is_user);  // with "fixed_value"
    const bool is_attempt = owner != end_.clients.end() && owner->second.process != Process::kCrashed &&
                            !has_finished(owner->second) && owner->second.belief != Belief::kLost;
    return may_be_shared || is_attempt ? Truth::kDoubtful : Truth::kBroken;
  }

  const trace::Trace& run_;
  const trace::Snapshot& end_;
  bool is_cut_off_;
  bool is_down_;
  std::vector<std::string> holders_;
  std::map<std::string, int> in_use_;  // by lock
};

}  // namespace

Expectation progress_at_end(const LongRun& run) {
  const Outcome outcome(run);
  Expectation expected = outcome.blockage();
  expected.raise(outcome.leaderless(), "nobody leads");
  return expected;
}

bool ends_badly(const LongRun& run) {
  if (progress_at_end(run).truth != Truth::kFine) return true;
  LongRun later = run;
  for (int round = 0; round < kReleasesMax; ++round) {
    const std::vector<std::string> holders = Outcome(later).holders();
    if (holders.empty()) break;
    later = play_long(with_releases(later, holders));
    if (Outcome(later).blockage().truth != Truth::kFine) return true;
  }
  return false;
}

bool is_service_down(const trace::Trace& run, const trace::Snapshot& now) {
  const bool is_redis = scenario::uses_redis(run.header().scenario);
  return lacks_servers(run, now) || std::none_of(now.clients.begin(), now.clients.end(), [&](const auto& client) {
           return reaches_service(now, client.first, is_redis);
         });
}

bool waits_for_isolated_leader(const trace::Trace& run, const trace::Snapshot& now) {
  const std::vector<scenario::ServerSpec>& servers = run.header().scenario.servers;
  bool has_leader = false;
  for (const auto& [id, server] : now.servers) {
    if (server.role != trace::ServerRole::kLeading) continue;
    has_leader = true;
    int margin = 0;  // the votes for it, less the others
    for (const scenario::ServerSpec& voter : servers) {
      if (!voter.observer) margin += voter.id == id || !is_blocked(now, id, voter.id) ? 1 : -1;
    }
    if (margin > 0) return false;
  }
  return has_leader && std::any_of(now.clients.begin(), now.clients.end(), [&](const auto& client) {
           const ClientRow& row = client.second;
           return row.process == Process::kRunning && row.belief == Belief::kWaiting && !has_finished(row) &&
                  scenario::contends(spec_in(run, client.first));
         });
}

bool has_only_stopped_clients(const trace::Trace& run, const trace::Snapshot& now) {
  bool has_one = false;
  for (const auto& [id, row] : now.clients) {
    if (row.process == Process::kCrashed || has_finished(row)) continue;
    if (row.process != Process::kPaused && row.process != Process::kHung) return false;
    has_one = has_one || scenario::contends(spec_in(run, id));
  }
  return has_one;
}

bool outlives_its_timeout(const trace::Trace& run, int64_t event) {
  const trace::Snapshot now = run.snapshot(event);
  return std::any_of(now.znodes.begin(), now.znodes.end(), [&](const auto& node) {
    if (node.second.owner.empty()) return false;
    const trace::SessionRow& session = now.sessions.at(node.second.owner);
    const trace::Snapshot before = run.snapshot(run.index_at(now.time_us - session.timeout_us));
    return is_deaf(now, session.client) && is_deaf(before, session.client);
  });
}

bool is_service_needed(const trace::Trace& run, const trace::Snapshot& now) {
  return std::any_of(now.clients.begin(), now.clients.end(), [&](const auto& client) {
    const ClientRow& row = client.second;
    return row.process == Process::kRunning && !has_finished(row) && needs_service(spec_in(run, client.first));
  });
}

}  // namespace lockstep::oracles
