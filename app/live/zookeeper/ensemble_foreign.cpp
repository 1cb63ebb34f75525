#include <algorithm>

#include "i18n/messages.h"
#include "live/system/address.h"
#include "live/system/environment.h"
#include "live/system/monotonic.h"
#include "live/zookeeper/ensemble.h"
#include "live/zookeeper/greeting.h"
#include "live/zookeeper/zookeeper_cleanup.h"
#include "live/zookeeper/zookeeper_guard.h"

namespace lockstep::live {
namespace {

using scenario::Problem;

constexpr TimeUs kSampleInterval = 20 * kMillisecond;
constexpr TimeUs kSessionTimeout = 10 * kSecond;
constexpr TimeUs kCallPatience = 10 * kSecond;
/// After so long without an answer the servers are asked anew, one by one, each with this patience.
constexpr TimeUs kSilenceMax = 3 * kSecond;
constexpr TimeUs kAskPatience = kSecond;

/// True if a server has said this, and not the library in its place.
bool comes_from_server(zk::Error error) {
  return error != zk::Error::kConnectionLoss && error != zk::Error::kOperationTimeout &&
         error != zk::Error::kSessionExpired;
}

/// Looks at the lock's children again and again, and makes transactions of what differs.
class ForeignEnsemble : public Ensemble {
 public:
  ForeignEnsemble(std::vector<Address> addresses, const std::string& chroot, const ForeignOptions& options)
      : addresses_(std::move(addresses)),
        chroot_(chroot),
        private_root_(options.private_root ? chroot + "/" + new_run_name() : ""),
        access_{.root = options.private_root ? private_root_ : chroot, .credentials = options.credentials},
        guard_(addresses_),
        session_({.connect = address_list(guard_.addresses()) + access_.root,
                  .timeout_us = kSessionTimeout,
                  .credentials = {options.credentials}}) {}

  std::vector<Address> client_addresses() const override { return guard_.addresses(); }
  ServerAccess access() const override { return access_; }
  std::vector<Address> addresses() const override { return addresses_; }
  std::vector<Problem> prepare(const std::string& path, const std::string& data, Truth& truth) override;
  std::vector<Problem> poll(std::vector<SeenTxn>& out) override;
  trace::ServerRow row(size_t) override { return {.zxid = zxid_}; }
  void leave() override;
  std::vector<Problem> leftovers() const override { return leftovers_; }

 private:
  zk::Reply ask(const zk::Request& request);
  std::vector<Problem> prepare_root();
  scenario::Result<zk::Reply> read_or_create(const std::string& path, const std::string& data);
  void take_news(std::vector<SeenTxn>& out);
  std::vector<Problem> check_alive();
  void take_children(const std::string& parent, const zk::Reply& reply);
  void take_stat(const std::string& path, const zk::Reply& reply);

  std::vector<Address> addresses_;
  std::string chroot_;
  std::string private_root_;
  ServerAccess access_;
  ZookeeperGuard guard_;
  ZookeeperSession session_;
  std::map<std::string, int32_t> locks_;  // each path, and the version of its data
  std::vector<Problem> leftovers_;
  std::map<std::string, zk::Stat> known_;  // the children that have been told of
  std::set<std::string> asked_;            // children whose Stat is outstanding
  std::vector<Txn> found_;                 // new children, to be told with the sample that they are of
  size_t sampling_ = 0;  // outstanding lists
  TimeUs sampled_us_ = 0;
  TimeUs answered_us_ = 0;  // when a server was last heard of
  zk::Zxid zxid_ = 0;
  bool follows_data_ = false;  // of the path itself
};

/// The last change of a node's data, as a read tells of it.
Txn change_of(const std::string& path, const zk::Reply& read) {
  return {.cxid = 1,
          .zxid = read.stat.mzxid,
          .time_ms = read.stat.mtime,
          .kind = TxnKind::kSetData,
          .path = path,
          .data = read.data,
          .version = read.stat.version};
}

zk::Reply ForeignEnsemble::ask(const zk::Request& request) {
  zk::Reply reply;
  if (!call(session_, request, kCallPatience, reply)) reply.error = zk::Error::kOperationTimeout;
  return reply;
}

/// The session's "/" is the private root if there is one, otherwise the user's chroot.
std::vector<Problem> ForeignEnsemble::prepare_root() {
  const bool creates = !private_root_.empty();
  const zk::Error error = ask({.op = creates ? zk::Op::kCreate : zk::Op::kExists, .path = "/"}).error;
  if (error == zk::Error::kNoNode) {
    return {environment(address_list(addresses_), i18n::diagnostic("error.zookeeper.chroot_missing", chroot_))};
  }
  if (error == zk::Error::kOk || !creates) return {};
  return {environment(address_list(addresses_),
                      i18n::diagnostic("error.zookeeper.private_root", private_root_, explain_zookeeper_error(error)))};
}

scenario::Result<zk::Reply> ForeignEnsemble::read_or_create(const std::string& path, const std::string& data) {
  const std::string place = access_.root + path;
  zk::Reply reply = ask({.op = zk::Op::kGetData, .path = path});
  if (reply.error == zk::Error::kNoNode) {
    const zk::Error error = ask({.op = zk::Op::kCreate, .path = path, .data = data}).error;
    if (error != zk::Error::kOk && error != zk::Error::kNodeExists) {
      return environment(place, i18n::diagnostic("error.zookeeper.create", explain_zookeeper_error(error)));
    }
    reply = ask({.op = zk::Op::kGetData, .path = path});
  }
  const bool unreadable_parent = reply.error == zk::Error::kNoAuth && !locks_.contains(path);
  if (reply.error != zk::Error::kOk && !unreadable_parent) {
    return environment(place, i18n::diagnostic("error.zookeeper.read", explain_zookeeper_error(reply.error)));
  }
  if (!data.empty() && reply.data != data) {
    return environment(place, i18n::diagnostic("error.zookeeper.data_differs"));
  }
  return reply;
}

std::vector<Problem> ForeignEnsemble::prepare(const std::string& path, const std::string& data, Truth& truth) {
  const bool is_first = locks_.empty();
  locks_[path] = 0;
  follows_data_ = !data.empty();
  std::vector<Problem> problems = guard_.problems();
  if (problems.empty() && is_first) problems = session_.open();
  if (problems.empty() && is_first) problems = prepare_root();
  if (!problems.empty()) return problems;
  for (size_t slash = path.find('/', 1);; slash = path.find('/', slash + 1)) {
    const std::string part = path.substr(0, slash);
    if (slash != std::string::npos && truth.has(part)) continue;
    const auto read = read_or_create(part, slash == std::string::npos ? data : std::string());
    if (!read) return read.problems();
    const zk::Reply& reply = read.value();
    zxid_ = std::max(zxid_, reply.stat.pzxid);
    truth.apply({.zxid = reply.stat.czxid,
                 .time_ms = reply.stat.ctime,
                 .kind = TxnKind::kCreate,
                 .path = part,
                 .data = reply.data});
    if (reply.stat.version > 0) truth.apply(change_of(part, reply));
    locks_[path] = reply.stat.version;
    if (slash == std::string::npos) break;
  }
  // Whoever queues there already belongs to the truth that we begin with.
  const TimeUs until = monotonic_us() + kCallPatience;
  std::vector<SeenTxn> there;
  bool seen_once = false;
  while (monotonic_us() < until && (!seen_once || sampling_ || !asked_.empty())) {
    problems = poll(there);
    if (!problems.empty()) return problems;
    seen_once = seen_once || sampling_;
    sleep_us(kMillisecond);
  }
  for (const SeenTxn& seen : there) truth.apply(seen.txn);
  return {};
}

std::vector<Problem> ForeignEnsemble::poll(std::vector<SeenTxn>& out) {
  take_news(out);
  const TimeUs now = monotonic_us();
  if (!sampling_ && asked_.empty() && now - sampled_us_ >= kSampleInterval) {
    sampling_ = locks_.size();
    sampled_us_ = now;
    for (const auto& [path, version] : locks_) {
      session_.send({.op = zk::Op::kGetChildren, .path = path});
      if (follows_data_) session_.send({.op = zk::Op::kGetData, .path = path});
    }
  }
  std::vector<Problem> problems = guard_.problems();
  return problems.empty() ? check_alive() : problems;
}

/// Our session goes straight to the servers, so what a scenario does to its clients' links does not matter
/// here. A session may be silent though its server is well; hence a handshake of its own before the verdict.
std::vector<Problem> ForeignEnsemble::check_alive() {
  const TimeUs now = monotonic_us();
  if (answered_us_ == 0) answered_us_ = now;
  if (now - answered_us_ < kSilenceMax) return {};
  for (const Address& address : addresses_) {
    if (check_is_zookeeper(address, kAskPatience).empty()) {
      answered_us_ = monotonic_us();
      return {};
    }
  }
  return {environment(address_list(addresses_),
                      i18n::diagnostic("error.zookeeper.silent", (monotonic_us() - answered_us_) / kSecond))};
}

void ForeignEnsemble::take_news(std::vector<SeenTxn>& out) {
  SessionNews news;
  while (session_.take(news)) {
    if (const auto* change = std::get_if<recipes::SessionChanged>(&news.input)) {
      if (change->state == zk::SessionState::kExpired) {
        sampling_ = 0;
        asked_.clear();
        (void)session_.open();  // It was good before; if not now, then the next sample tells.
      }
      continue;
    }
    const auto* arrived = std::get_if<recipes::ReplyArrived>(&news.input);
    if (!arrived) continue;
    if (comes_from_server(arrived->reply.error)) answered_us_ = news.time_us;
    if (news.request.op == zk::Op::kGetChildren) {
      if (sampling_ > 0) --sampling_;
      if (arrived->reply.error == zk::Error::kOk) take_children(news.request.path, arrived->reply);
    } else if (news.request.op == zk::Op::kExists) {
      take_stat(news.request.path, arrived->reply);
    } else if (news.request.op == zk::Op::kGetData && arrived->reply.stat.version > locks_[news.request.path]) {
      locks_[news.request.path] = arrived->reply.stat.version;
      found_.push_back(change_of(news.request.path, arrived->reply));
    }
    if (!sampling_ && asked_.empty() && !found_.empty()) {
      std::sort(found_.begin(), found_.end(), [](const Txn& a, const Txn& b) { return a.zxid < b.zxid; });
      for (Txn& txn : found_) out.push_back({news.time_us, std::move(txn)});
      found_.clear();
    }
  }
}

void ForeignEnsemble::take_children(const std::string& parent, const zk::Reply& reply) {
  zxid_ = std::max(zxid_, reply.stat.pzxid);
  std::set<std::string> now;
  for (const std::string& name : reply.children) now.insert(parent + "/" + name);
  for (auto known = known_.begin(); known != known_.end();) {
    if (now.count(known->first) > 0 || zk::parent_of(known->first) != parent) {
      ++known;
      continue;
    }
    // When exactly is not known; not before the sample, not after the parent's last change.
    found_.push_back({.session = known->second.ephemeral_owner,
                      .cxid = 1,
                      .zxid = reply.stat.pzxid,
                      .kind = TxnKind::kDelete,
                      .path = known->first});
    known = known_.erase(known);
  }
  for (const std::string& path : now) {
    if (known_.count(path) > 0 || !asked_.insert(path).second) continue;
    session_.send({.op = zk::Op::kExists, .path = path});
  }
}

void ForeignEnsemble::take_stat(const std::string& path, const zk::Reply& reply) {
  if (asked_.erase(path) == 0 || reply.error != zk::Error::kOk) return;
  known_[path] = reply.stat;
  found_.push_back({.session = reply.stat.ephemeral_owner,
                    .cxid = 1,
                    .zxid = reply.stat.czxid,
                    .time_ms = reply.stat.ctime,
                    .kind = TxnKind::kCreate,
                    .path = path,
                    .ephemeral = reply.stat.ephemeral_owner != 0});
}

void ForeignEnsemble::leave() {
  session_.close();
  leftovers_ = clean_up(guard_, private_root_);
}

}  // namespace

scenario::Result<std::unique_ptr<Ensemble>> foreign_ensemble(const ForeignOptions& options) {
  const auto parsed = parse_address(options.connect, ServerKind::kZookeeper, "--connect");
  if (!parsed) return parsed.problems();
  std::vector<Problem> problems;
  std::vector<Address> good;
  for (const Address& address : parsed.value().servers) {
    std::vector<Problem> found = check_is_zookeeper(address, options.patience_us);
    if (found.empty()) found = check_zookeeper_version(address);
    problems.insert(problems.end(), found.begin(), found.end());
    if (!found.empty()) continue;
    good.push_back(address);
  }
  if (good.empty()) return problems;  // One that answers is enough.
  return std::unique_ptr<Ensemble>(std::make_unique<ForeignEnsemble>(good, parsed.value().chroot, options));
}

}  // namespace lockstep::live
