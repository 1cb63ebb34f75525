#include "live/run/server_group.h"

#include <algorithm>
#include <utility>

#include "trace/names.h"

namespace lockstep::live {

bool ServerGroup::start(const std::string& folder) {
  std::vector<bool> observers;
  observers.reserve(run_.scenario.servers.size());
  for (const scenario::ServerSpec& server : run_.scenario.servers) observers.push_back(server.observer);
  const bool redis = scenario::uses_redis(run_.scenario);
  auto started =
      redis ? redis_ensemble({.folder = folder,
                              .servers = run_.scenario.servers,
                              .connect = run_.options.redis,
                              .patience_us = run_.options.answer_patience_us,
                              .private_root = run_.options.private_root,
                              .credentials = run_.options.credentials})
      : run_.options.connect.empty()
          ? own_ensemble({.count = run_.options.servers.value_or(static_cast<int>(run_.scenario.servers.size())),
                          .tick_us = run_.scenario.tick_us,
                          .init_limit = run_.scenario.init_limit,
                          .sync_limit = run_.scenario.sync_limit,
                          .observers = observers,
                          .folder = folder,
                          .jars = run_.options.jars,
                          .java = run_.options.java,
                          .give_up = &run_.outbox.stop,
                          .sequence_start = run_.scenario.sequence_start})
          : foreign_ensemble({.connect = run_.options.connect,
                              .patience_us = run_.options.answer_patience_us,
                              .private_root = run_.options.private_root,
                              .credentials = run_.options.credentials});
  if (!started) {
    run_.fail(started.problems());
    return false;
  }
  ensemble_ = std::move(started.value());
  for (size_t i = 0; i < ensemble_->addresses().size(); ++i) {
    const bool named = i < run_.scenario.servers.size() && run_.options.connect.empty();
    const char* prefix = scenario::uses_redis(run_.scenario) ? "r" : "zk";
    ids_.push_back(named ? run_.scenario.servers[i].id : prefix + std::to_string(i + 1));
  }
  rows_.resize(ids_.size());
  return true;
}

void ServerGroup::publish() {
  LiveServers known = {.kind = scenario::uses_redis(run_.scenario) ? ServerKind::kRedis : ServerKind::kZookeeper,
                       .own = run_.options.connect.empty() && run_.options.redis.empty(),
                       .private_root = run_.options.private_root ? ensemble_->access().root : "",
                       .curator = run_.options.curator};
  const std::vector<Address> addresses = ensemble_->addresses();
  for (size_t i = 0; i < addresses.size(); ++i) {
    known.servers.push_back({ids_[i], to_text(addresses[i]), ensemble_->version(i), ensemble_->product(i)});
  }
  if (run_.options.on_servers) run_.options.on_servers(known);
  const std::lock_guard lock(run_.outbox.mutex);
  run_.outbox.servers = std::move(known);
}

void ServerGroup::poll() {
  std::vector<SeenTxn> txns;
  std::vector<scenario::Problem> problems = ensemble_->poll(txns);
  for (SeenTxn& seen : txns) run_.recorder->see(seen.time_us - run_.zero_us, std::move(seen.txn));
  for (SeenKey& key : ensemble_->keys()) run_.recorder->see(std::move(key));
  for (size_t i = 0; i < ids_.size(); ++i) poll_server(i);
  if (!problems.empty()) run_.fail(std::move(problems));
}

void ServerGroup::poll_server(size_t index) {
  trace::ServerRow row = ensemble_->row(index);
  for (std::string* other : {&row.leader, &row.vote}) {
    for (size_t i = 0; i < ids_.size(); ++i) {
      if (*other == "zk" + std::to_string(i + 1)) {
        *other = ids_[i];
        break;
      }
    }
  }
  // Servers are polled one by one, so a new follower can be seen before its leader. Wait until both are known.
  const bool joins = rows_[index].role == trace::ServerRole::kLooking && row.role == trace::ServerRole::kFollowing;
  if (joins && row.leader.empty() && row.process == rows_[index].process) return;
  const trace::ServerRow before = std::exchange(rows_[index], row);
  run_.recorder->set_server(ids_[index], row);
  if (row == before || ids_.size() == 1) return;
  const auto leads = [](const trace::ServerRow& one) { return one.role == trace::ServerRole::kLeading; };
  const bool newest = std::none_of(rows_.begin(), rows_.end(),
                                   [&](const trace::ServerRow& one) { return leads(one) && one.epoch > row.epoch; });
  if (leads(row) && newest) run_.recorder->set_leader(ids_[index]);
  if (row.role == before.role || row.process == trace::Process::kCrashed) return;
  if (leads(row) && newest) run_.recorder->restart_session_timers(run_.now());
  run_.recorder->see(run_.now(), Noted{.kind = trace::EventKind::kRoleChanged,
                                       .lane = ids_[index],
                                       .data = {.what = std::string(trace::role_label(row.role)),
                                                .peer = leads(row) ? "" : row.leader}});
}

void ServerGroup::stop() {
  if (ensemble_) {
    ensemble_->leave();
    if (std::vector<scenario::Problem> left = ensemble_->leftovers(); !left.empty()) run_.fail(std::move(left));
  }
  ensemble_.reset();
}

bool ServerGroup::apply(size_t index, scenario::Action action) {
  // Who goes by SIGKILL or comes back tells nothing of it, so its row is looked at now.
  if (!ensemble_->do_to_server(index, action)) return false;
  poll_server(index);
  if (action == scenario::Action::kRestart) booting_[index] = run_.now();
  return true;
}

/// Some server takes it, though others may be down.
bool ServerGroup::expire(const SessionKey& key) {
  const std::vector<Address> servers = ensemble_->addresses();
  for (size_t i = 0; i < servers.size() && key.session != 0; ++i) {
    const trace::ServerRow& row = rows_[i];
    if (row.process != trace::Process::kRunning || !row.serving) continue;
    if (close_session(servers[i], {key.session, key.password, ensemble_->access().credentials}, kSecond)) return true;
  }
  return false;
}

/// A simulated server restarts at once, but a JVM takes seconds. While nothing else keeps it from serving, that time does
/// not count towards the script's delays, clients' start times or the time limit.
TimeUs ServerGroup::take_boot_time() {
  const TimeUs time = run_.now();
  const TimeUs elapsed = time - std::exchange(boot_checked_us_, time);
  const auto runs = [](const trace::ServerRow& row) { return row.process == trace::Process::kRunning; };
  std::erase_if(booting_, [&](const auto& entry) {
    const trace::ServerRow& row = rows_[entry.first];
    return row.serving || !runs(row) || time - entry.second > kElectionPatience;
  });
  if (booting_.empty()) return 0;
  const auto running = static_cast<size_t>(std::count_if(rows_.begin(), rows_.end(), runs));
  const auto& links = run_.recorder->snapshot().links;
  const auto blocked = [](const auto& link) { return link.second.cut || link.second.held; };
  if (2 * running <= rows_.size() || std::any_of(links.begin(), links.end(), blocked)) return 0;
  return elapsed;
}

std::optional<size_t> ServerGroup::index_of(const std::string& id) const {
  const auto found = std::find(ids_.begin(), ids_.end(), id);
  if (found == ids_.end()) return {};
  return static_cast<size_t>(found - ids_.begin());
}

bool ServerGroup::electing() const {
  return std::any_of(rows_.begin(), rows_.end(), [](const trace::ServerRow& row) {
    return row.process == trace::Process::kRunning && !row.serving;
  });
}

}  // namespace lockstep::live
