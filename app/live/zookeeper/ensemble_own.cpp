#include <algorithm>
#include <functional>

#include "i18n/messages.h"
#include "live/system/monotonic.h"
#include "live/zookeeper/ensemble.h"
#include "live/zookeeper/role_watcher.h"

namespace lockstep::live {
namespace {

using scenario::Problem;
using scenario::ProblemKind;

constexpr TimeUs kPreparePatience = 30 * kSecond;
constexpr TimeUs kLastOfMillisecond = kMillisecond - 1;
/// With a quorum, a transaction is committed, and found in the logs, within this time.
constexpr TimeUs kCommitTakes = 150 * kMillisecond;


trace::ServerRole role_of(const std::string& mode) {
  if (mode == "leader") return trace::ServerRole::kLeading;
  if (mode == "follower") return trace::ServerRole::kFollowing;
  if (mode == "observer") return trace::ServerRole::kObserving;
  return mode == "standalone" ? trace::ServerRole::kStandalone : trace::ServerRole::kLooking;
}

std::vector<std::string> log_folders(const Servers& servers) {
  std::vector<std::string> folders;
  for (int i = 0; i < servers.count(); ++i) folders.push_back(servers.log_folder(i));
  return folders;
}

std::vector<bool> observers(const Servers& servers) {
  std::vector<bool> all;
  for (int i = 0; i < servers.count(); ++i) all.push_back(servers.observes(i));
  return all;
}

/// Extends a create so that it also advances the new node's sequence counter. It stays one transaction, so later
/// zxids are the same as in the simulator.
zk::Request with_used_sequence_numbers(const zk::Request& create, int32_t count) {
  if (count == 0) return create;
  zk::Request multi = {.op = zk::Op::kMulti, .ops = {create}};
  for (int32_t i = 0; i < count; ++i) {
    multi.ops.push_back({.op = zk::Op::kCreate, .path = create.path + "/used"});
    multi.ops.push_back({.op = zk::Op::kDelete, .path = create.path + "/used"});
  }
  return multi;
}

/// As call(), but also gives up when `abandoned` returns true.
bool call_unless(const std::function<bool()>& abandoned, ZookeeperSession& session, const zk::Request& request,
                 TimeUs patience_us, zk::Reply& reply) {
  const TimeUs until = monotonic_us() + patience_us;
  TimeUs nudge_us = monotonic_us() + kStuckRead;
  session.send(request);
  while (monotonic_us() < until && !abandoned()) {
    if (monotonic_us() >= nudge_us) {
      session.nudge();
      nudge_us += kStuckRead;
    }
    SessionNews news;
    while (session.take(news)) {
      auto* arrived = std::get_if<recipes::ReplyArrived>(&news.input);
      if (!arrived || news.request != request) continue;
      reply = std::move(arrived->reply);
      if (!zk::is_outcome_unknown(reply.error)) return true;
      session.send(request);  // All that we ask for here may be asked for twice.
    }
    sleep_us(1000);
  }
  return false;
}

class OwnEnsemble : public Ensemble {
 public:
  OwnEnsemble(Servers servers, int32_t sequence_start)
      : servers_(std::move(servers)),
        txns_(log_folders(servers_), observers(servers_)),
        roles_(addresses(), log_folders(servers_)),
        rows_(txns_.servers()),
        sequence_start_(sequence_start) {}

  std::vector<Address> addresses() const override {
    std::vector<Address> all;
    for (int i = 0; i < servers_.count(); ++i) all.push_back(servers_.address(i));
    return all;
  }

  std::vector<Problem> prepare(const std::string& path, const std::string& data, Truth& truth) override;
  std::vector<Problem> poll(std::vector<SeenTxn>& out) override;
  trace::ServerRow row(size_t index) override;
  bool do_to_server(size_t index, scenario::Action action) override;
  ServerLinks* links() override { return servers_.links(); }

 private:
  std::string leader_in(int32_t epoch) const;
  std::vector<Problem> exited_server();

  Servers servers_;
  CommittedTxns txns_;
  RoleWatcher roles_;
  std::vector<trace::ServerRow> rows_;
  int32_t sequence_start_;
};

std::vector<Problem> OwnEnsemble::prepare(const std::string& path, const std::string& data, Truth& truth) {
  {
    ZookeeperSession session({.connect = servers_.connect_string(), .timeout_us = kPreparePatience});
    std::vector<Problem> problems = session.open();
    if (!problems.empty()) return problems;
    for (size_t slash = path.find('/', 1);; slash = path.find('/', slash + 1)) {
      zk::Reply reply;
      const zk::Request request = {.op = zk::Op::kCreate,
                                   .path = path.substr(0, slash),
                                   .data = slash == std::string::npos ? data : std::string()};
      const int32_t used = slash == std::string::npos ? sequence_start_ : 0;
      const auto exited = [&] { return !(problems = exited_server()).empty(); };
      if (!call_unless(exited, session, with_used_sequence_numbers(request, used), kPreparePatience, reply)) {
        reply.error = zk::Error::kOperationTimeout;
      }
      if (!problems.empty()) return problems;
      if (reply.error != zk::Error::kOk && reply.error != zk::Error::kNodeExists) {
        return {{request.path, "", i18n::diagnostic("error.zookeeper.local_create", zk::name_of(reply.error)),
                 ProblemKind::kEnvironment}};
      }
      if (slash == std::string::npos) break;
    }
  }
  // Until the log tells of it, and of the end of the session that made it.
  const TimeUs until = monotonic_us() + kPreparePatience;
  int sessions = 0;
  bool has_closed = false;
  while (!has_closed || !truth.has(path) || sessions > 0) {
    std::vector<Txn> found;
    std::vector<Problem> problems = txns_.poll(found);
    if (problems.empty()) problems = exited_server();
    if (!problems.empty()) return problems;
    for (const Txn& txn : found) {
      truth.apply(txn);
      if (txn.kind == TxnKind::kCreateSession) ++sessions;
      if (txn.kind == TxnKind::kCloseSession) --sessions;
      has_closed = has_closed || txn.kind == TxnKind::kCloseSession;
    }
    if (monotonic_us() > until) {
      return {{servers_.log_folder(0), "", i18n::diagnostic("error.zookeeper.transactions_missing"),
               ProblemKind::kEnvironment}};
    }
    sleep_us(2000);
  }
  return {};
}

std::vector<Problem> OwnEnsemble::poll(std::vector<SeenTxn>& out) {
  std::vector<Txn> found;
  std::vector<Problem> problems = txns_.poll(found);
  const TimeUs offset = monotonic_minus_wall_us();
  for (Txn& txn : found) {
    // The log knows the millisecond in which it was asked for. Its end can be too late, which causes put right; see
    // Recorder. Without a quorum it was not committed then, but only when we come to hear of it.
    const TimeUs now = monotonic_us();
    const TimeUs asked = txn.time_ms * kMillisecond + kLastOfMillisecond + offset;
    out.push_back({std::min(now - asked > kCommitTakes ? now : asked, now), std::move(txn)});
  }
  return problems.empty() ? exited_server() : problems;
}

std::vector<Problem> OwnEnsemble::exited_server() {
  for (int i = 0; i < servers_.count(); ++i) {
    if (!servers_.has_ended(i)) continue;
    return {{to_text(servers_.address(i)), "", i18n::diagnostic("error.zookeeper.local_exited", servers_.last_words(i)),
             ProblemKind::kEnvironment}};
  }
  return {};
}

trace::ServerRow OwnEnsemble::row(size_t index) {
  trace::ServerRow& row = rows_[index];
  const int number = static_cast<int>(index);
  row.process = servers_.crashed(number)  ? trace::Process::kCrashed
                : servers_.paused(number) ? trace::Process::kPaused
                                          : trace::Process::kRunning;
  row.logged = txns_.last_zxid(index);
  if (row.process == trace::Process::kPaused) return row;  // It is what it was.
  const ServerStanding standing = roles_.standing(index);
  row.role = role_of(standing.mode);
  row.serving = row.role != trace::ServerRole::kLooking;
  // Of what is logged, it has applied what it knows to be committed.
  if (row.serving) row.zxid = std::min(row.logged, txns_.committed());
  if (rows_.size() == 1) return row;
  row.epoch = standing.epoch;
  row.leader = row.serving ? leader_in(row.epoch) : "";
  return row;
}

/// There is one at most in an epoch.
std::string OwnEnsemble::leader_in(int32_t epoch) const {
  for (size_t i = 0; i < rows_.size(); ++i) {
    const bool leads = rows_[i].role == trace::ServerRole::kLeading;
    if (leads && rows_[i].epoch == epoch) return "zk" + std::to_string(i + 1);
  }
  return "";
}

bool OwnEnsemble::do_to_server(size_t index, scenario::Action action) {
  const int number = static_cast<int>(index);
  bool done = false;
  switch (action) {
    case scenario::Action::kPause: done = servers_.pause(number); break;
    case scenario::Action::kResume: done = servers_.resume(number); break;
    case scenario::Action::kCrash: done = servers_.crash(number); break;
    case scenario::Action::kRestart: done = servers_.restart(number); break;
    default: return false;  // done to something else
  }
  const bool crashed = servers_.crashed(number);
  if (done) roles_.set_asked(index, !crashed && !servers_.paused(number), crashed);
  return done;
}

}  // namespace

bool call(ZookeeperSession& session, const zk::Request& request, TimeUs patience_us, zk::Reply& reply) {
  return call_unless([] { return false; }, session, request, patience_us, reply);
}

scenario::Result<std::unique_ptr<Ensemble>> own_ensemble(const ServersOptions& options) {
  auto servers = Servers::start(options);
  if (!servers) return servers.problems();
  return std::unique_ptr<Ensemble>(std::make_unique<OwnEnsemble>(std::move(servers.value()), options.sequence_start));
}

}  // namespace lockstep::live
