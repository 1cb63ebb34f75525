#include "live/zookeeper/zookeeper_guard.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <utility>

#include "i18n/messages.h"
#include "live/system/descriptor_io.h"
#include "live/system/environment.h"
#include "live/system/monotonic.h"
#include "live/zookeeper/greeting.h"
#include "live/zookeeper/jute.h"
#include "live/zookeeper/zookeeper_request.h"

namespace lockstep::live {
namespace {

constexpr TimeUs kGuardPollUs = 20 * kMillisecond;
constexpr TimeUs kGuardTimeout = 5 * kSecond;
/// While a reply is overdue the guard sends pings; see ZookeeperSession::nudge.
constexpr TimeUs kGuardPingInterval = 300 * kMillisecond;
constexpr int32_t kPacketBytesMax = 64 << 20;
constexpr int32_t kPingXid = -2;
/// For the guard's own reads. libzookeeper counts its xids up from the Unix time.
constexpr int32_t kGuardXid = 1;
/// A write that expects this version fails: with NoNode if the znode is absent, otherwise with BadVersion.
constexpr int32_t kImpossibleVersion = -2;

bool receive_exactly(const Descriptor& socket, size_t size, std::string& bytes) {
  constexpr size_t kChunkBytes = 64 << 10;
  bytes.clear();
  for (size_t done = 0; done < size;) {
    bytes.resize(std::min(size, done + kChunkBytes));  // A length prefix alone must not allocate much.
    if (!wait_for(socket.get(), kReadable, monotonic_us() + kGuardTimeout)) return false;
    const ptrdiff_t count = receive_now(socket.get(), std::span(bytes).subspan(done));
    if (count == 0) return false;
    if (count > 0) done += static_cast<size_t>(count);
  }
  return true;
}

bool receive_packet(const Descriptor& socket, std::string& packet) {
  if (!receive_exactly(socket, sizeof(int32_t), packet)) return false;
  const int32_t length = JuteReader(packet).i32();
  if (length < 0 || length > kPacketBytesMax) return false;
  return receive_exactly(socket, static_cast<size_t>(length), packet);
}

bool send_packet(const Descriptor& socket, const std::string& packet) {
  return send_all(socket.get(), encode_buffer(packet), kGuardTimeout);
}

/// Whether the run could still delete its children of a znode with this ACL, using the credentials of its clients.
bool allows_cleanup(const std::vector<zk::Acl>& acl, bool has_children) {
  bool needs_delete = has_children;
  for (const zk::Acl& entry : acl) {
    const bool deletes = (entry.perms & (zk::kPermDelete | zk::kPermAdmin)) != 0;
    if (deletes && (entry.id.scheme == "world" || entry.id.scheme == "auth")) return true;
    if (!deletes && (entry.perms & zk::kPermCreate) != 0) needs_delete = true;
  }
  return !needs_delete;
}

}  // namespace

/// One client connection. Reads pass straight through; writes go one at a time. Functions that return bool return false
/// when the connection must close.
class ZookeeperGuard::Link {
 public:
  Link(ZookeeperGuard& guard, Descriptor client) : guard_(&guard), client_(std::move(client)) {}

  void run(const Address& server) {
    std::string why;
    server_ = connect_to(server, kGuardTimeout, why);
    server_name_ = to_text(server);
    if (was_reset(why)) note_closed_handshake();
    if (!server_.ok()) return;
    for (const int socket : {client_.get(), server_.get()}) send_without_delay(socket);
    std::string packet;
    while (!guard_->draining_) {
      std::array<Polled, 2> ends = {{{client_.get()}, {server_.get()}}};
      if (!wait_any(ends, kGuardPollUs)) continue;
      if (ends[1].ready != 0 && !(receive_reply(packet) && send_packet(client_, packet))) return;
      if (ends[0].ready == 0) continue;
      if (!receive_packet(client_, packet) || !(session_ == 0 ? open_session(packet) : forward(packet))) return;
    }
  }

 private:
  bool receive_reply(std::string& packet) {
    if (!receive_packet(server_, packet)) return false;
    JuteReader in(packet);
    in.i32();  // xid
    in.i64();  // zxid
    const auto error = static_cast<zk::Error>(in.i32());
    // A quota error is reported with its path, by explain().
    if (is_refusal(error) && error != kOverQuota) guard_->report(server_name_, explain_zookeeper_error(error));
    const std::lock_guard lock(guard_->mutex_);
    guard_->connection_limit_.on_reply(server_name_, monotonic_us());
    return true;
  }

  void note_closed_handshake() {
    std::unique_lock lock(guard_->mutex_);
    const bool at_limit = guard_->connection_limit_.on_handshake_closed(server_name_, monotonic_us());
    lock.unlock();
    if (at_limit) guard_->report(server_name_, i18n::diagnostic("error.zookeeper.connection_limit"));
  }

  bool open_session(std::string& packet) {
    if (!send_packet(server_, packet) || !receive_packet(server_, packet)) {
      note_closed_handshake();
      return false;
    }
    JuteReader in(packet);
    in.i32();  // protocol version
    const bool expired = in.i32() <= 0;
    session_ = in.i64();
    const std::string password = in.text();
    // Recording session 0 would make every persistent znode look like the run's own.
    if (!in.ok() || (!expired && session_ == 0)) return false;
    if (!expired) {
      const std::lock_guard lock(guard_->mutex_);
      guard_->footprint_.sessions[session_] = password;
      guard_->connection_limit_.on_session_opened();
    }
    return send_packet(client_, packet) && !expired;
  }

  bool forward(std::string& packet) {
    const std::optional<DecodedRequest> request = decode_request(packet);
    if (!request) {
      guard_->report("ZooKeeper", i18n::diagnostic("error.zookeeper.blocked_request"));
      return false;
    }
    if (!request->writes.empty()) return forward_writes(*request, packet);
    if (request->code == OpCode::kCloseSession) {
      if (!exchange(request->xid, packet)) return false;
      send_packet(client_, packet);
      const std::lock_guard lock(guard_->mutex_);
      guard_->footprint_.sessions.erase(session_);
      return false;
    }
    if (request->credentials.scheme == "digest") {
      const std::lock_guard lock(guard_->mutex_);
      guard_->footprint_.credentials.insert(request->credentials.id);
    }
    return send_packet(server_, packet);
  }

  /// Sends `packet` and replaces it with the reply. Keeps waiting if the client goes away.
  bool exchange(int32_t xid, std::string& packet) {
    if (!send_packet(server_, packet)) return false;
    const TimeUs until = monotonic_us() + kGuardTimeout;
    while (!guard_->draining_ || monotonic_us() < until) {
      if (!wait_for(server_.get(), kReadable, monotonic_us() + kGuardPingInterval)) {
        send_packet(server_, request_header(kPingXid, OpCode::kPing));
        continue;
      }
      if (!receive_reply(packet)) return false;
      if (JuteReader(packet).i32() == xid) return true;
      send_packet(client_, packet);
    }
    return false;
  }

  /// Sets `stat` if the znode exists and the run created it.
  bool find_owned(const std::string& path, std::optional<zk::Stat>& stat) {
    // Without the sync, a lagging follower could miss a znode that another client has just created or replaced.
    std::string packet = request_header(kGuardXid, OpCode::kSync) + encode_buffer("/");
    if (!exchange(kGuardXid, packet)) return false;
    packet = request_header(kGuardXid, OpCode::kExists) + encode_buffer(path) + '\0';
    if (!exchange(kGuardXid, packet)) return false;
    JuteReader in(packet);
    in.i32();  // xid
    in.i64();  // zxid
    const auto error = static_cast<zk::Error>(in.i32());
    // Newer servers need read permission for exists. The Stat is then all zeros, and the record alone decides.
    if (error != zk::Error::kOk && error != zk::Error::kNoAuth) return true;
    const zk::Stat found = decode_stat(in);
    if (error == zk::Error::kOk && !in.ok()) return false;
    const std::lock_guard lock(guard_->mutex_);
    const RunFootprint& run = guard_->footprint_;
    const auto created = run.znodes.find(path);
    if (run.sessions.contains(found.ephemeral_owner) ||
        (created != run.znodes.end() && found.czxid <= created->second)) {
      stat = found;
    }
    return true;
  }

  /// Rewrites each write to a znode that the run does not own so that it fails, and adds its path to `disarmed`.
  bool disarm(const DecodedRequest& request, std::string& packet, std::set<std::string>& disarmed) {
    std::set<std::string> created;  // earlier in the same multi, which fails as a whole if the znode exists
    for (const DecodedWrite& write : request.writes) {
      std::optional<zk::Stat> owned;
      if (write.op == zk::Op::kCreate && !write.sequential) created.insert(write.path);
      if (write.op != zk::Op::kCreate && write.op != zk::Op::kCheck && !created.contains(write.path)) {
        if (!find_owned(write.path, owned)) return false;
        if (!owned) {
          packet.replace(write.version_offset, sizeof(int32_t), encode_int(kImpossibleVersion));
          disarmed.insert(write.path);
          continue;
        }
      }
      if (write.acl.empty() || write.ephemeral || allows_cleanup(write.acl, owned && owned->num_children > 0)) continue;
      guard_->report(write.path, i18n::diagnostic("error.zookeeper.blocked_acl"));
      return false;
    }
    return true;
  }

  bool forward_writes(const DecodedRequest& request, std::string& packet) {
    std::set<std::string> disarmed;
    if (!disarm(request, packet, disarmed)) return false;
    if (!exchange(request.xid, packet)) {
      const std::lock_guard lock(guard_->mutex_);
      for (const DecodedWrite& write : request.writes) {
        if (write.op == zk::Op::kCreate && !write.ephemeral) guard_->footprint_.unconfirmed.insert(write.path);
      }
      return false;
    }
    const DecodedReply reply = decode_reply(packet, request);
    for (size_t i = 0; i < request.writes.size(); ++i) {
      const DecodedWrite& write = request.writes[i];
      const zk::OpResult& result = reply.results[i];
      if (result.error == zk::Error::kOk) {
        record(write, result.path, reply.zxid);
      } else {
        explain(write, result.error, disarmed.contains(write.path));
      }
    }
    return send_packet(client_, packet);
  }

  void record(const DecodedWrite& write, const std::string& created, zk::Zxid zxid) {
    const std::lock_guard lock(guard_->mutex_);
    RunFootprint& run = guard_->footprint_;
    // Replies on different connections can arrive out of order, so compare zxids.
    if (write.op == zk::Op::kCreate) {
      run.znodes[created] = std::max(run.znodes[created], zxid);
      run.unconfirmed.erase(created);
    } else if (write.op == zk::Op::kDelete && run.znodes[write.path] <= zxid) {
      run.znodes.erase(write.path);
    }
  }

  /// Stops the run for errors that come from using this server rather than from the scenario.
  void explain(const DecodedWrite& write, zk::Error error, bool disarmed) {
    if (error == zk::Error::kBadVersion && disarmed && write.op != zk::Op::kCheck) {
      guard_->report(write.path, i18n::diagnostic("error.zookeeper.blocked_write", zk::name_of(write.op)));
    }
    if (error == kOverQuota) guard_->report(write.path, explain_zookeeper_error(error));
    if (write.op != zk::Op::kCreate) return;
    if (error == zk::Error::kUnimplemented) guard_->report(write.path, explain_zookeeper_error(error));
    const std::string parent = zk::parent_of(write.path);
    const bool joins_queue = write.ephemeral && write.sequential;
    if (error == zk::Error::kNoAuth && joins_queue && !guard_->footprint().znodes.contains(parent)) {
      guard_->report(parent, i18n::diagnostic("error.zookeeper.join", explain_zookeeper_error(error)));
    }
  }

  ZookeeperGuard* guard_;
  Descriptor client_;
  Descriptor server_;
  std::string server_name_;
  zk::SessionId session_ = 0;
};

ZookeeperGuard::ZookeeperGuard(std::vector<Address> servers)
    : servers_(std::move(servers)), addresses_(servers_.size()) {
  for (Address& address : addresses_) {
    listeners_.push_back(listen_on_free_port(address.port));
    if (!listeners_.back().ok()) report(address.host, i18n::diagnostic("error.live.local_port"));
  }
  if (!servers_.empty()) acceptor_ = std::thread([this] { accept_connections(); });
}

ZookeeperGuard::~ZookeeperGuard() {
  stopping_ = true;
  if (acceptor_.joinable()) acceptor_.join();
  drain();
}

void ZookeeperGuard::accept_connections() {
  std::vector<Polled> waiting;
  waiting.reserve(listeners_.size());
  for (const Descriptor& listener : listeners_) waiting.push_back({listener.get()});
  while (!stopping_) {
    if (!wait_any(waiting, kGuardPollUs)) continue;
    const std::lock_guard lock(links_mutex_);
    links_.remove_if(
        [](const auto& link) { return link.wait_for(std::chrono::seconds(0)) == std::future_status::ready; });
    for (size_t i = 0; i < waiting.size(); ++i) {
      if (waiting[i].ready == 0) continue;
      const int client = accept_connection(waiting[i].descriptor).release();
      if (client >= 0) {
        links_.push_back(std::async(std::launch::async, [this, client, i] { serve(Descriptor(client), servers_[i]); }));
      } else if (ran_out_of_descriptors()) {
        report(to_text(servers_[i]), i18n::diagnostic("error.live.too_many_connections"));
      }
    }
  }
}

void ZookeeperGuard::serve(Descriptor client, const Address& server) { Link(*this, std::move(client)).run(server); }

void ZookeeperGuard::drain() {
  const std::lock_guard lock(links_mutex_);
  draining_ = true;
  links_.clear();  // waits for each thread
  draining_ = false;
}

void ZookeeperGuard::report(const std::string& place, const std::string& message) {
  const std::lock_guard lock(mutex_);
  if (problems_.empty()) problems_.push_back(environment(place, message));
}

std::vector<scenario::Problem> ZookeeperGuard::problems() const {
  const std::lock_guard lock(mutex_);
  return problems_;
}

RunFootprint ZookeeperGuard::footprint() const {
  const std::lock_guard lock(mutex_);
  return footprint_;
}

}  // namespace lockstep::live
