#include "grade/testbed.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "grade/adapt/inventory.h"
#include "grade/operation.h"
#include "i18n/messages.h"
#include "live/run/packet_observer.h"
#include "live/system/environment.h"
#include "live/system/monotonic.h"
#include "live/system/one_thread_asio.h"

namespace lockstep::grade {
namespace {

using live::Direction;
using scenario::Action;

// How long a client must be silent to count as settled.
constexpr TimeUs kQuietWhenBlocked = 150 * kMillisecond;
constexpr TimeUs kQuietWhenCut = 500 * kMillisecond;  // The Java client reports a lost connection after 100 ms.
constexpr TimeUs kQuietWithoutWatch = 2 * kSecond;
constexpr TimeUs kQuietWithoutConnection = 4 * kSecond;
constexpr int kRepliesThatMeanPolling = 4;

// Limits that keep the trace, and so our memory, small.
constexpr int kHandlersPerRound = 8;
constexpr int kUnansweredMax = 100;
constexpr size_t kTrafficBytesMax = 16 << 20;
constexpr size_t kNodesMax = 200;
constexpr size_t kSessionsMax = 200;
constexpr size_t kWatchesMax = 200;
constexpr int64_t kEventsMax = 100000;
constexpr size_t kRecordedRequestsMax = 200;

std::string link_name(const Contender& one, Direction direction) {
  return direction == Direction::kForth ? one.client.id() + ">" + kServerId : kServerId + (">" + one.client.id());
}

/// Whether the server would create each of its ancestors.
bool is_plain_path(const std::string& path) {
  return path.starts_with('/') && !live::is_system_node(path) && !path.contains('\\') && !path.contains("//") &&
         !path.contains("/.");
}

bool uses_lock_parent(const live::DecodedPacket& packet) {
  const std::string parent = zk::parent_of(kLockPath);
  if (is_request_for(packet.what, {Operation::kGetChildren})) return packet.path == parent;
  return packet.creates_lock_node && packet.path.starts_with(parent + "/") &&
         packet.path.find('/', parent.size() + 1) == std::string::npos;
}

bool is_call(const live::DecodedPacket& packet) {
  return packet.role == live::PacketRole::kCall && !live::is_system_node(packet.path);
}

/// Counts a request towards the client's trap and its recording.
void note_request(Contender& one, const live::DecodedPacket& packet) {
  if (packet.what == one.target.operation) --one.target.occurrence;
  if (one.recorded.empty() || one.recorded.back().size() >= kRecordedRequestsMax) return;
  std::vector<Request>& requests = one.recorded.back();
  const auto earlier = std::count_if(requests.begin(), requests.end(),
                                     [&](const Request& request) { return request.operation == packet.what; });
  requests.push_back({packet.what, static_cast<int>(earlier), packet.path});
}

}  // namespace

Testbed::Testbed(const Case& test, SharedServer& server)
    : server_(server), recording_(test, server.truth()), io_(std::make_unique<asio::io_context>()) {}

Testbed::~Testbed() {
  std::vector<live::SessionKey> keys;
  for (const Contender& one : contenders_) {
    keys.insert(keys.end(), one.client.traffic().sessions.begin(), one.client.traffic().sessions.end());
  }
  contenders_.clear();
  for (const live::SessionKey& key : keys) server_.expire(key);
}

std::vector<scenario::Problem> Testbed::start(char id, const live::CommandLine& command,
                                              std::vector<std::string> variables) {
  Contender& one = contenders_.emplace_back(std::string(1, id), recording_);
  live::RelayOptions options = {.upstream = server_.address(), .connections_max = 32};
  options.on_passed = [&one](Direction, std::string_view bytes) { one.bytes += bytes.size(); };
  options.make_observer = [this, &one] {
    return live::packet_observer({.client = one.client.id(), .peer = kServerId, .channel = channels_++}, "",
                                 [this, &one](const live::SeenPacket& seen) { observe(one, seen); });
  };
  one.relay = std::make_unique<live::Relay>(*io_, std::move(options));
  if (one.relay->port() == 0) return {live::environment("127.0.0.1", i18n::diagnostic("grade.no_port"))};
  return one.client.start(command, {.port = one.relay->port()}, kLockPath, kSessionTimeout, std::move(variables));
}

Contender& Testbed::operator[](char id) {
  return *std::find_if(contenders_.begin(), contenders_.end(),
                       [&](const Contender& one) { return one.client.id().front() == id; });
}

std::vector<scenario::Problem> Testbed::advance() {
  // Limiting each round slows down a program that polls without sleeping.
  io_->restart();
  if (io_->run_one_for(std::chrono::milliseconds(15)) > 0) {
    for (int handled = 1; handled < kHandlersPerRound && io_->poll_one() > 0;) ++handled;
    live::sleep_us(2000);
  }
  for (Contender& one : contenders_) one.client.poll();
  // The log is read last, so it includes every transaction that a client has reacted to.
  auto commits = server_.poll();
  if (!commits) return commits.problems();
  for (Commit& commit : commits.value()) record_commit(std::move(commit));
  std::vector<int> roots = {server_.pid()};
  for (Contender& one : contenders_) {
    const live::ClientTraffic& traffic = one.client.traffic();
    if (std::exchange(one.packets, traffic.packets) != traffic.packets) one.active_us = now();
    if (one.client.finished()) one.history.leave(recording_.now());
    if (is_blocked(one)) one.blocked_us = now();
    one.floods = one.floods || one.bytes > kTrafficBytesMax;
    if (one.client.program().running()) roots.push_back(one.client.program().supervisor());
    if (!one.client.stopped() && !one.expired && traffic.connections.empty() && awaits_expiry(one)) expire(one);
  }
  clock_.update(roots);
  recording_.flush();
  return {};
}

void Testbed::observe(Contender& one, live::SeenPacket seen) {
  const live::ClientTraffic& traffic = one.client.traffic();
  one.floods = one.floods || one.unanswered > kUnansweredMax || truth().nodes().size() > kNodesMax ||
               traffic.sessions.size() > kSessionsMax || traffic.watches.size() > kWatchesMax ||
               recording_.size() > kEventsMax;
  if (one.floods || traffic.malformed) return;
  live::DecodedPacket& packet = seen.packet;
  packet.path = displayed(packet.path);
  packet.created = displayed(packet.created);
  for (std::string& name : packet.children) name = displayed(name);
  one.client.observe(seen);
  if (!packet.children.empty() && seen.stage == live::RelayStage::kForwarded) record_list(one, packet.children);
  one.history.observe(seen, traffic, recording_.now());
  one.evidence.observe(seen, one.client.node(), recording_.now());
  const bool created = packet.creates_lock_node && !packet.created.empty();
  if (created && seen.stage == live::RelayStage::kForwarded) one.confirmed.insert(packet.created);
  if (seen.stage != live::RelayStage::kRead) return;
  if (seen.direction == Direction::kForth && is_call(packet)) note_request(one, packet);
  if (created) lock_nodes_.insert(packet.created);
  locks_in_parent_ = locks_in_parent_ || uses_lock_parent(packet);
  if (packet.creates_lock_node && first_parent_.empty() && is_plain_path(packet.path)) {
    first_parent_ = packet.path.substr(0, packet.path.rfind('/'));
  }
  one.unanswered = seen.direction == Direction::kForth ? one.unanswered + 1 : 0;
  if (created) recording_.note_lock_node(packet.created);
  if (!triggers(one, seen)) return;
  one.trap = Trap::kNone;
  one.trapped = packet.what.substr(0, packet.what.find(' ')) + (packet.path.empty() ? "" : " " + packet.path);
  one.relay->set_held(seen.direction, true);
  record_link(one, Action::kHold, link_name(one, seen.direction));
}

bool Testbed::triggers(const Contender& one, const live::SeenPacket& seen) const {
  const live::DecodedPacket& packet = seen.packet;
  switch (one.trap) {
    case Trap::kNone: return false;
    case Trap::kParentCreate: {
      if (!is_request_for(packet.what, {Operation::kCreate}) || packet.creates_lock_node ||
          !packet.path.starts_with('/'))
        return false;
      const std::string parent = zk::parent_of(packet.path);
      return !truth().has(packet.path) && (parent == "/" || truth().has(parent));
    }
    case Trap::kWatchRequest: return seen.direction == Direction::kForth && waits_for_holder(one, packet);
    case Trap::kWatchReply: return seen.direction == Direction::kBack && waits_for_holder(one, packet);
    case Trap::kReadRequest:
      return one.history.has_tried() && !live::is_system_node(packet.path) &&
             is_request_for(packet.what, {Operation::kGetChildren, Operation::kExists, Operation::kGetData});
    case Trap::kCreateReply: return is_success_of(packet.what, Operation::kCreate) && packet.creates_lock_node;
    case Trap::kDeleteRequest: return is_request_for(packet.what, {Operation::kDelete});
    case Trap::kDeleteReply: return is_success_of(packet.what, Operation::kDelete);
    case Trap::kRequest: return one.target.occurrence < 0 && seen.direction == Direction::kForth;
    case Trap::kReply:
      return one.target.occurrence < 0 && is_call(packet) && packet.what.starts_with(one.target.operation + " ");
  }
  return false;
}

bool Testbed::waits_for_holder(const Contender& one, const live::DecodedPacket& packet) const {
  if (!packet.sets_watch || live::is_system_node(packet.path)) return false;
  // A data watch on the directory or on the client's own node does not wait for the holder.
  return operation_of(packet.what) == Operation::kGetChildren ||
         (truth().has(packet.path) && packet.path != one.client.node() &&
          truth().stat_of(packet.path).num_children == 0);
}

bool Testbed::is_blocked(const Contender& one) const {
  if (one.relay->held(Direction::kForth) || one.relay->held(Direction::kBack)) return true;
  if (one.disconnected && one.client.traffic().connections.empty()) return true;
  return std::any_of(contenders_.begin(), contenders_.end(), [&](const Contender& other) {
    return &other != &one && other.client.claim().acquired && owns_lock_node(other);
  });
}

void Testbed::record_commit(Commit commit) {
  const live::TreeChange& change = commit.change;
  deleted_.insert(change.deleted.begin(), change.deleted.end());
  for (Contender& one : contenders_) {
    if (!one.client.owns(commit.txn.session)) continue;
    for (const auto* paths : {&change.created, &change.deleted, &change.changed}) {
      one.changed.insert(paths->begin(), paths->end());
    }
  }
  if (const Contender* actor = owner_of(commit.txn.session)) {
    const live::ExternalClient& client = actor->client;
    for (const auto& [path, session] : commit.deleted) {
      const Contender* owner = owner_of(session);
      if (owner != nullptr && owner != actor) foreign_delete_ = {client.id(), owner->client.id(), path};
    }
    const bool timed_out = commit.txn.kind == live::TxnKind::kCloseSession && commit.txn.cxid == 0;
    if (timed_out && !client.stopped() && !client.finished() &&
        client.traffic().sessions.back().session == commit.txn.session) {
      unplanned_expiry_ = true;
    }
  }
  recording_.recorder().see(recording_.now(), std::move(commit.txn));
}

const Contender* Testbed::owner_of(zk::SessionId session) const {
  const auto found = std::find_if(contenders_.begin(), contenders_.end(),
                                  [&](const Contender& one) { return one.client.owns(session); });
  return found == contenders_.end() ? nullptr : &*found;
}

void Testbed::disconnect(Contender& one) {
  one.disconnected = true;
  one.cut_us = now();
  using Last = diagnosis::Evidence::Last;
  if (one.evidence.last != Last::kUnanswered) one.evidence.last = Last::kDisconnect;
  for (const Direction direction : {Direction::kForth, Direction::kBack}) {
    one.relay->set_cut(direction, true);
    one.relay->set_held(direction, false);
  }
  record_link(one, Action::kCut, one.client.id() + "-" + kServerId);
  one.relay->reset();
}

void Testbed::restore(Contender& one) {
  one.trap = Trap::kNone;
  if (one.relay->cut(Direction::kForth)) record_link(one, Action::kHeal, one.client.id() + "-" + kServerId);
  for (const Direction direction : {Direction::kForth, Direction::kBack}) {
    if (one.relay->held(direction)) record_link(one, Action::kLetGo, link_name(one, direction));
    one.relay->set_cut(direction, false);
    one.relay->set_held(direction, false);
  }
}

void Testbed::record_link(const Contender& one, Action action, const std::string& link) {
  const auto change = [id = one.client.id(), action, link](trace::Snapshot& snapshot) {
    for (const std::string& name : {id + ">" + kServerId, kServerId + (">" + id)}) {
      snapshot.links[name].cut = action == Action::kCut;
      snapshot.links[name].held = action == Action::kHold && name == link;
    }
  };
  recording_.recorder().see(
      recording_.now(),
      live::Noted{.lane = one.client.id(), .data = {.what = scenario::name_of({action, link, ""})}, .change = change});
}

void Testbed::record_list(const Contender& one, const std::vector<std::string>& children) {
  const auto change = [id = one.client.id(), listed = adapt::join(children, "\n")](trace::Snapshot& snapshot) {
    snapshot.clients[id].listed = listed;
  };
  recording_.recorder().see(recording_.now(), live::Noted{.change = change, .is_event = false});
}

void Testbed::expire(Contender& one) {
  one.expired = true;
  const std::string& id = one.client.id();
  recording_.recorder().see(recording_.now(),
                            live::Noted{.lane = id, .data = {.what = scenario::name_of({Action::kExpire, id, ""})}});
  for (const live::SessionKey& key : one.client.traffic().sessions) server_.expire(key);
}

void Testbed::resume(Contender& one) {
  one.resumed = one.disconnected = true;
  one.expired = false;  // It may open another session.
  one.client.resume();
}

void Testbed::expect_reactions() {
  for (Contender& one : contenders_) {
    one.active_us = now();
    one.changed.clear();
    one.client.restart_counts();
  }
}

bool Testbed::has_session(const Contender& one) const {
  const std::vector<live::SessionKey>& sessions = one.client.traffic().sessions;
  return std::any_of(sessions.begin(), sessions.end(), [&](const auto& key) { return server_.is_live(key.session); });
}

bool Testbed::awaits_expiry(const Contender& one) const {
  return (one.client.stopped() || !one.client.program().running()) && has_session(one);
}

bool Testbed::has_lock_nodes() const {
  return std::any_of(truth().nodes().begin(), truth().nodes().end(), [&](const auto& node) {
    return node.second.stat.ephemeral_owner != 0 || lock_nodes_.count(node.first) > 0;
  });
}

bool Testbed::owns_lock_node(const Contender& one) const {
  return std::any_of(truth().nodes().begin(), truth().nodes().end(),
                     [&](const auto& node) { return one.client.owns(node.second.stat.ephemeral_owner); });
}

bool Testbed::is_idle(const Contender& one) const {
  return !one.client.traffic().connections.empty() && now() - one.active_us >= kQuietWithoutWatch;
}

bool Testbed::settled(const Contender& one) const {
  const live::ExternalClient& client = one.client;
  if (client.stopped() || !client.program().running()) return !awaits_expiry(one);
  if (client.claim().holds) return true;
  // Measured from the cut, because a client may keep trying to connect.
  if (one.relay->cut(Direction::kForth)) return now() - one.cut_us >= kQuietWhenCut;
  const live::ClientTraffic& traffic = client.traffic();
  if (traffic.requests == 0 && !client.finished()) return false;
  if (polls(one)) return true;
  const auto on_other_node = [&](const std::string& path) { return path != client.node() && truth().has(path); };
  const bool blocked =
      client.finished() ||
      (!client.claim().told_to_release && std::any_of(traffic.watches.begin(), traffic.watches.end(), on_other_node));
  const TimeUs quiet = now() - one.active_us;
  if (blocked && clock_.idle()) return quiet >= kQuietWhenBlocked;
  return quiet >= (traffic.connections.empty() ? kQuietWithoutConnection : kQuietWithoutWatch);
}

bool Testbed::polls(const Contender& one) const {
  const auto& replies = one.client.traffic().replies;
  return std::any_of(replies.begin(), replies.end(),
                     [](const auto& entry) { return entry.second >= kRepliesThatMeanPolling; });
}

bool Testbed::has_reacted(const Contender& one) const {
  return polls(one) || now() - one.active_us >= (clock_.idle() ? kQuietWhenBlocked : kQuietWithoutWatch);
}

bool Testbed::has_recovered(const Contender& one) const {
  const live::ClientTraffic& traffic = one.client.traffic();
  if (one.client.finished()) return true;
  if (!traffic.connections.empty() && server_.is_live(traffic.sessions.back().session)) return has_reacted(one);
  return now() - one.active_us >= (traffic.reconnects > 0 ? kQuietWithoutWatch : kQuietWithoutConnection);
}

bool Testbed::disturbed() const {
  const auto timed_out = [](const Contender& one) {
    const live::ExternalClient& client = one.client;
    // A client that does not retry ends without reconnecting.
    const bool ended = one.history.read_timed_out() && !client.stopped() && client.finished();
    return !one.disconnected && (client.traffic().reconnects > 0 || ended);
  };
  return clock_.uncounted() > kSessionTimeout / 3 &&
         (unplanned_expiry_ || std::any_of(contenders_.begin(), contenders_.end(), timed_out));
}

}  // namespace lockstep::grade
