#include "watch/lock_watch.h"

#include <algorithm>
#include <map>
#include <utility>

#include "live/system/address.h"
#include "live/system/monotonic.h"
#include "live/zookeeper/refusals.h"
#include "recipes/paths.h"
#include "recipes/queue.h"
#include "watch/server_zxids.h"

namespace lockstep::live {
namespace {

using scenario::Problem;

constexpr TimeUs kWordPatience = 500 * kMillisecond;
/// A directory that we may not read is tried again after this: no watch tells of a changed ACL.
constexpr TimeUs kForbiddenFor = 5 * kSecond;
/// Longer answers than this to four-letter words are asked for seldom.
constexpr size_t kWordsBytes = 64u << 10;
constexpr TimeUs kStuckAfter = kSecond;
/// Data of a directory that is longer than this says nothing about permits.
constexpr int32_t kPermitsBytesMax = 9;
/// Replaces the czxid of a suspect node that was not found again.
constexpr zk::Zxid kNoSuchNode = -1;

int64_t wall_ms() { return wall_clock_us() / kMillisecond; }

}  // namespace

scenario::Result<ConnectString> connect_string_of(const std::string& text, const std::string& origin) {
  const auto parsed = parse_address(text, ServerKind::kZookeeper, origin);
  if (!parsed) return parsed.problems();
  return ConnectString{parsed.value().servers, parsed.value().chroot};
}

LockWatch::LockWatch(LockWatchOptions options)
    : options_(std::move(options)),
      session_({.connect = options_.connect.text(), .timeout_us = options_.timeout_us}) {
  for (const std::string& path : options_.paths)
    watched_.push_back({.directory = {.path = path, .own_lock = options_.own_lock}});
}

std::vector<Problem> LockWatch::open() {
  std::vector<Problem> problems = session_.open();
  if (problems.empty()) add_credentials();
  return problems;
}

void LockWatch::add_credentials() {
  if (options_.credentials.empty()) return;
  session_.send({.op = zk::Op::kAddAuth, .acl = {{.id = {"digest", options_.credentials}}}});
}

int64_t LockWatch::now_ms() const { return wall_ms() + clock_offset_ms_.value_or(0); }

std::optional<SessionLoss> LockWatch::session_loss() const {
  if (link_ != LinkState::kConnected || !loss_) return std::nullopt;
  return kept_data_ || loss_ == SessionLoss::kDataReset ? loss_ : SessionLoss::kUnknown;
}

bool LockWatch::has_read_all() const {
  return outstanding_ == 0 && due_.empty() && std::all_of(watched_.begin(), watched_.end(), [](const Watched& one) {
           return one.directory.presence != Presence::kUnread;
         });
}

TimeUs LockWatch::patience_us() const {
  const TimeUs now = monotonic_us();
  TimeUs until = now + kSecond;
  if (link_ != LinkState::kConnected) return kSecond;
  if (!due_.empty()) until = outstanding_ < kOutstandingMax ? next_send_us_ : until;
  for (const Watched& watched : watched_) {
    if (watched.list_at && !watched.listing) until = std::min(until, *watched.list_at);
  }
  if (options_.asks_words && has_read_all()) until = std::min(until, words_at_);
  if (recheck_at_ && has_read_all()) until = std::min(until, *recheck_at_);
  return std::max(until - now, kMillisecond);
}

bool LockWatch::work() {
  bool changed = false;
  SessionNews news;
  while (session_.take(news)) {
    take(news);
    changed = true;
  }
  for (Watched& watched : watched_) {
    if (watched.regroups) ask_stats(watched);
    if (changed) ask_data(watched);
  }
  const TimeUs now = monotonic_us();
  if (link_ == LinkState::kLost) recover(now);
  if (link_ != LinkState::kConnected) return changed;
  if (has_read_all()) changed = check_deadlocks(now) || changed;
  list_due(now);
  send_due(now);
  if (!options_.asks_words || !has_read_all() || now < words_at_) return changed;
  ask_words(now);
  return true;
}

// ---- Deadlocks ---------------------------------------------------------------------------------------

std::vector<watch::ContendedLock> LockWatch::contended_locks() const {
  std::vector<watch::ContendedLock> locks;
  if (watched_.size() < 2) return locks;
  for (const Watched& watched : watched_) watch::add_contended_lock(watched.directory, watched.queue, locks);
  return locks;
}

std::vector<watch::Deadlock> LockWatch::deadlocks() const {
  return watch::find_deadlocks(contended_locks(), confirmed_);
}

/// Advances the check by one stage. No read may be outstanding. Returns true if a check has finished.
bool LockWatch::check_deadlocks(TimeUs now) {
  if (recheck_at_) {
    if (now < *recheck_at_) return false;
    recheck_at_.reset();
    for (const auto& [path, czxid] : suspects_) ask(Read::kExists, path, false);
    return false;
  }
  const bool finished = !suspects_.empty();
  if (finished) confirmed_ = std::exchange(suspects_, {});
  watch::NodeIds nodes = watch::suspect_nodes(contended_locks());
  if (!std::includes(confirmed_.begin(), confirmed_.end(), nodes.begin(), nodes.end())) {
    suspects_ = std::move(nodes);
    recheck_at_ = now + watch::kRecheckDelay;
  }
  checked_deadlocks_ = checked_deadlocks_ || finished || !recheck_at_;
  return finished;
}

// ---- Asking ------------------------------------------------------------------------------------------

void LockWatch::ask(Read read, const std::string& path, bool watch) {
  const zk::Op op = read == Read::kExists    ? zk::Op::kExists
                    : read == Read::kGetData ? zk::Op::kGetData
                                             : zk::Op::kGetChildren;
  due_.push_back({.op = op, .path = path, .watch = watch});
}

void LockWatch::send_due(TimeUs now) {
  constexpr TimeUs kBetween = kSecond / kRequestsPerSecond;
  constexpr TimeUs kBurst = 20 * kBetween;  // What may be sent at once after a while without requests.
  next_send_us_ = std::max(next_send_us_, now - kBurst);
  while (!due_.empty() && outstanding_ < kOutstandingMax && next_send_us_ <= now) {
    session_.send(due_.front());
    due_.pop_front();
    if (outstanding_++ == 0) answered_us_ = now;
    next_send_us_ += kBetween;
  }
  if (outstanding_ == 0 || now - answered_us_ < kStuckAfter) return;
  session_.nudge();
  answered_us_ = now;
}

void LockWatch::list_due(TimeUs now) {
  for (Watched& watched : watched_) {
    if (!watched.list_at || *watched.list_at > now || watched.listing) continue;
    watched.list_at.reset();
    watched.listing = true;
    ask(Read::kGetChildren, watched.directory.path, true);
  }
}

/// What the head of a queue holds, once: by it one can tell whose node it is. Of holders it is watched.
void LockWatch::ask_data(Watched& watched) {
  const bool needs_all = watched.queue.layout && watched.queue.layout->mode_in_data;
  const size_t heads = std::min(watched.queue.places.size(), needs_all ? SIZE_MAX : options_.data_places);
  for (size_t i = 0; i < heads; ++i) {
    const Place& place = watched.queue.places[i];
    const LockNode& node = watched.directory.nodes.at(place.name);
    if (!node.stat || node.stat->data_length > kDataBytesMax) continue;
    const bool holds = place.state == PlaceState::kHolds;
    if (!holds && node.stat->data_length == 0) continue;
    if (!(holds ? watched.data_watched : watched.data_asked).insert(place.name).second) continue;
    ask(Read::kGetData, child_of(watched.directory.path, place.name), holds);
  }
}

void LockWatch::ask_words(TimeUs now) {
  words_ = ask_servers(options_.connect.servers, kWordPatience);
  words_asked_ = true;
  const bool waited = std::any_of(words_.not_told.begin(), words_.not_told.end(),
                                  [](const NotTold& one) { return one.why == NotTold::Why::kNoAnswer; });
  const bool told = std::any_of(words_.servers.begin(), words_.servers.end(),
                                [](const ServerWords::Server& one) { return one.sessions || one.watches; });
  words_at_ = now + (waited || !told || words_.bytes > kWordsBytes ? kWordsSeldom : kWordsEvery);
  // The server has written down by its own clock when our connection began.
  const auto ours = words_.sessions.find(session_id_);
  if (ours != words_.sessions.end()) clock_offset_ms_ = ours->second.established_ms - connected_ms_;
  words_.told_ms = now_ms();
  for (Watched& watched : watched_) {
    if (note_readers_watches(watched.directory, words_, options_.connect.chroot)) regroup(watched);
    count_unwatched(watched.directory, watched.queue, words_, options_.connect.chroot);
  }
}

// ---- What comes back ---------------------------------------------------------------------------------

template <class Predicate>
size_t LockWatch::forget_nodes(Watched& watched, Predicate gone) {
  watched.regroups = true;
  return std::erase_if(watched.directory.nodes, [&](const auto& node) {
    if (!gone(node.first, node.second)) return false;
    for (std::set<std::string>* names : {&watched.asked, &watched.data_asked, &watched.data_watched}) {
      names->erase(node.first);
    }
    return true;
  });
}

void LockWatch::take(const SessionNews& news) {
  if (const auto* change = std::get_if<recipes::SessionChanged>(&news.input)) take_session(*change, news.time_us);
  if (const auto* fired = std::get_if<recipes::WatchFired>(&news.input)) take_watch(*fired);
  if (const auto* arrived = std::get_if<recipes::ReplyArrived>(&news.input)) {
    answered_us_ = news.time_us;
    take_reply(news.request, arrived->reply);
  }
}

void LockWatch::take_session(const recipes::SessionChanged& change, TimeUs time_us) {
  switch (change.state) {
    case zk::SessionState::kConnected:
      link_ = LinkState::kConnected;
      reopen_at_.reset();
      if (std::exchange(session_id_, change.session) != change.session) check_new_session();
      connected_ms_ = wall_ms() - (monotonic_us() - time_us) / kMillisecond;
      return;
    case zk::SessionState::kDisconnected:
      link_ = LinkState::kLost;
      loss_.reset();
      reopen_at_ = time_us + options_.timeout_us;
      probe_at_ = time_us + kSecond;
      return;
    case zk::SessionState::kAuthFailed: link_ = LinkState::kRefused; return;
    case zk::SessionState::kExpired: return replace_session(SessionLoss::kExpired);
  }
}

/// A server silently drops a client that has seen a later zxid than its own, and libzookeeper retries forever.
void LockWatch::recover(TimeUs now) {
  if (reopen_at_ && now >= *reopen_at_) return loss_ ? begin_again() : replace_session(SessionLoss::kTimedOut);
  if (loss_ || !options_.asks_words || now < probe_at_) return;
  const auto zxids = watch::server_zxids(options_.connect.servers, kWordPatience);
  probe_at_ = monotonic_us() + kWordsEvery;
  if (zxids.empty() || *zxids.rbegin() >= seen_zxid_) return;
  note_data_reset();
  replace_session(SessionLoss::kDataReset);
}

/// Opening a session is a transaction, so the servers must now be past every zxid seen before.
void LockWatch::check_new_session() {
  if (!options_.asks_words) return;
  const auto zxids = watch::server_zxids(options_.connect.servers, kWordPatience);
  if (zxids.empty()) return;
  if (loss_ && *zxids.rbegin() <= seen_zxid_) note_data_reset();
  seen_zxid_ = *zxids.begin();
}

/// Names and zxids can now repeat, so the next listings must not reuse what is known about any node.
void LockWatch::note_data_reset() {
  loss_ = SessionLoss::kDataReset;
  seen_zxid_ = 0;
  confirmed_.clear();
  for (Watched& watched : watched_) watched.stat = {.czxid = kNoSuchNode};
}

void LockWatch::replace_session(SessionLoss cause) {
  link_ = LinkState::kLost;
  loss_ = cause;
  kept_data_ = false;
  for (Watched& watched : watched_) watched.predates_session = watched.directory.presence == Presence::kThere;
  ++expiries_;
  begin_again();
}

/// With a new session, since the watches of the old one are gone. What is known of nodes that are still there stays.
void LockWatch::begin_again() {
  due_.clear();
  suspects_.clear();
  recheck_at_.reset();
  outstanding_ = 0;
  for (Watched& watched : watched_) {
    watched.list_at = 0;
    watched.listing = false;
    watched.asked.clear();
    watched.data_asked.clear();
    watched.data_watched.clear();
  }
  words_at_ = 0;
  reopen_at_.reset();
  // The host name of a container may not resolve while it restarts.
  if (!open().empty()) reopen_at_ = monotonic_us() + kSecond;
}

void LockWatch::take_watch(const recipes::WatchFired& fired) {
  const TimeUs now = monotonic_us();
  for (Watched& watched : watched_) {
    watched.data_watched.erase(fired.path);
    if (fired.path == watched.directory.path || watched.directory.related.contains(fired.path)) {
      const auto thousands = static_cast<TimeUs>(watched.directory.nodes.size() / 1000);
      watched.list_at = std::max(now, watched.listed_us + kListAgainAfter * (1 + thousands));
    } else if (fired.type == zk::WatchEventType::kNodeDataChanged &&
               zk::parent_of(fired.path) == watched.directory.path) {
      watched.data_watched.erase(std::string(zk::name_in(fired.path)));  // So it is read again.
    }
  }
}

void LockWatch::take_reply(const zk::Request& request, const zk::Reply& reply) {
  if (request.op == zk::Op::kAddAuth) {
    if (reply.error == zk::Error::kAuthFailed) link_ = LinkState::kRefused;
    return;
  }
  outstanding_ = std::max(outstanding_ - 1, 0);
  seen_zxid_ = std::max({seen_zxid_, reply.stat.mzxid, reply.stat.pzxid});
  if (reply.error == kLoginRequired) needs_login_ = true;
  // A read can be repeated.
  if (zk::is_outcome_unknown(reply.error) || reply.error == kOverloaded) return due_.push_front(request);
  if (const auto suspect = suspects_.find(request.path); suspect != suspects_.end()) {
    if (reply.error != zk::Error::kOk || reply.stat.czxid != suspect->second) suspect->second = kNoSuchNode;
  }
  if (reply.error == zk::Error::kSessionExpired || reply.error == zk::Error::kInvalidState) return;
  for (Watched& watched : watched_) {
    if (watched.directory.related.contains(request.path)) take_related(watched, request, reply);
    take_node(watched, request.path, request, reply);
    if (request.path == watched.directory.path) {
      take_own(watched, request, reply);
    } else if (zk::parent_of(request.path) == watched.directory.path) {
      take_node(watched, std::string(zk::name_in(request.path)), request, reply);
    }
  }
}

void LockWatch::take_own(Watched& watched, const zk::Request& request, const zk::Reply& reply) {
  LockDirectory& directory = watched.directory;
  const TimeUs now = monotonic_us();
  if (request.op == zk::Op::kGetData) {
    if (reply.error == zk::Error::kOk) directory.permits = recipes::permits_in(reply.data);
    watched.regroups = true;
    return;
  }
  const bool lists = request.op == zk::Op::kGetChildren;
  if (lists && !watched.listing) return;  // Requested for another path of the same semaphore.
  if (lists) watched.listing = false;
  if (reply.error == zk::Error::kOk) {
    if (lists) return take_listing(watched, reply);
    watched.list_at = now;  // It has come into being meanwhile.
    return;
  }
  forget_nodes(watched, [](const std::string&, const LockNode&) { return true; });
  directory.related.clear();
  if (reply.error == zk::Error::kNoNode) {
    directory.presence = Presence::kAbsent;
    if (lists) ask(Read::kExists, directory.path, true);  // Its watch tells when there is one.
  } else {
    directory.presence = Presence::kForbidden;
    watched.list_at = now + kForbiddenFor;
  }
}

void LockWatch::take_listing(Watched& watched, const zk::Reply& reply) {
  LockDirectory& directory = watched.directory;
  directory.presence = Presence::kThere;
  watched.listed_us = monotonic_us();
  // Other clients may have pushed the servers' zxid past ours already, but the directory can still show a reset.
  const bool recreated_earlier = reply.stat.ctime != watched.stat.ctime && reply.stat.czxid <= watched.stat.pzxid;
  const bool is_same = reply.stat.czxid == watched.stat.czxid && reply.stat.ctime == watched.stat.ctime;
  const bool went_back = reply.stat.pzxid < watched.stat.pzxid || (is_same && reply.stat.cversion < watched.stat.cversion);
  if (loss_ && (recreated_earlier || went_back)) note_data_reset();
  if (std::exchange(watched.predates_session, false) && is_same) kept_data_ = true;
  if (reply.stat.czxid != watched.stat.czxid) {  // Another one of this name, whose numbers begin again.
    if (forget_nodes(watched, [](const std::string&, const LockNode&) { return true; }) > 0) ++watched.changes;
    watched.stat.mzxid = 0;
  }
  size_t seen_changes = forget_nodes(watched, [&](const std::string& key, const LockNode&) {
    return !key.starts_with('/') && !reply.children.contains(key);
  });
  for (const std::string& name : reply.children) {
    if (!directory.nodes.contains(name)) ++seen_changes;
  }
  const auto child_changes = static_cast<uint32_t>(reply.stat.cversion);
  if (child_changes - directory.child_changes != seen_changes) {
    // Another session may have recreated a node under the same name since the last listing.
    const auto reusable = [](const std::string& key, const LockNode& node) {
      const LockLayout* layout = match_layout(key).layout;
      return !key.starts_with('/') && node.stat && node.stat->ephemeral_owner != 0 &&
             (!layout || layout->rule == LockRule::kSingleNode);
    };
    if (forget_nodes(watched, reusable) > 0) ++watched.changes;
  }
  directory.child_changes = child_changes;
  for (const std::string& name : reply.children) directory.nodes[name];
  if (reply.stat.ephemeral_owner != 0) {
    directory.nodes[directory.path].stat = reply.stat;
    watched.asked.insert(directory.path);
  }
  if (reply.stat.mzxid != watched.stat.mzxid) {
    directory.permits = 1;
    if (reply.stat.data_length > 0 && reply.stat.data_length <= kPermitsBytesMax) {
      ask(Read::kGetData, directory.path, false);
    }
  }
  watched.stat = reply.stat;
  list_related(watched);
  ask_stats(watched);
}

void LockWatch::list_related(Watched& watched) {
  LockDirectory& directory = watched.directory;
  std::map<std::string, Presence> related;
  if (const auto paths = semaphore_paths(directory)) {
    for (const std::string& path : {paths->leases, paths->gate}) {
      if (path == directory.path) continue;
      related[path] = directory.related[path];
      ask(Read::kGetChildren, path, true);
    }
  }
  directory.related = std::move(related);
  forget_nodes(watched, [&](const std::string& key, const LockNode&) {
    return key.starts_with('/') && key != directory.path &&
           !directory.related.contains(std::string(zk::parent_of(key)));
  });
}

void LockWatch::take_related(Watched& watched, const zk::Request& request, const zk::Reply& reply) {
  Presence& presence = watched.directory.related.at(request.path);
  if (request.op != zk::Op::kGetChildren) {
    if (presence == Presence::kAbsent && reply.error != zk::Error::kNoNode) watched.list_at = monotonic_us();
    return;
  }
  presence = reply.error == zk::Error::kOk       ? Presence::kThere
             : reply.error == zk::Error::kNoNode ? Presence::kAbsent
                                                 : Presence::kForbidden;
  if (presence == Presence::kAbsent) ask(Read::kExists, request.path, true);
  if (presence == Presence::kForbidden && !watched.list_at) watched.list_at = monotonic_us() + kForbiddenFor;
  forget_nodes(watched, [&](const std::string& key, const LockNode&) {
    return key.starts_with('/') && zk::parent_of(key) == request.path &&
           !reply.children.contains(std::string(zk::name_in(key)));
  });
  for (const std::string& name : reply.children) watched.directory.nodes[child_of(request.path, name)];
  ask_stats(watched);
}

void LockWatch::ask_stats(Watched& watched) {
  regroup(watched);
  for (const Place& place : watched.queue.places) {  // The head first.
    if (watched.asked.insert(place.name).second)
      ask(Read::kExists, child_of(watched.directory.path, place.name), false);
  }
}

void LockWatch::take_node(Watched& watched, const std::string& name, const zk::Request& request,
                          const zk::Reply& reply) {
  const auto node = watched.directory.nodes.find(name);
  if (node == watched.directory.nodes.end()) return;
  if (reply.error == zk::Error::kNoNode) {
    for (std::set<std::string>* names : {&watched.asked, &watched.data_asked, &watched.data_watched})
      names->erase(name);
    watched.directory.nodes.erase(node);
    watched.regroups = true;
  }
  if (reply.error != zk::Error::kOk) return;
  // Regrouping a long queue is costly, so skip it where the names alone decide.
  const LockMaker maker = maker_of(name);
  if (maker == LockMaker::kUnknown || maker == LockMaker::kCuratorReadWrite || watched.queue.unknown > 0)
    watched.regroups = true;
  node->second.stat = reply.stat;
  if (request.op == zk::Op::kGetData) node->second.data = reply.data;
}

void LockWatch::regroup(Watched& watched) {
  watched.regroups = false;
  LockQueue queue = queue_of(watched.directory);
  if (queue.places != watched.queue.places || queue.partial != watched.queue.partial) ++watched.changes;
  watched.queue = std::move(queue);
}

}  // namespace lockstep::live
