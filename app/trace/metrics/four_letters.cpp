#include "trace/metrics/four_letters.h"

#include <algorithm>
#include <array>
#include <map>
#include <vector>

#include "trace/faults.h"
#include "trace/formats/text.h"

namespace lockstep::trace {
namespace {

/// What a connection's last operation is called in `cons`.
struct OperationName {
  std::string_view what;  ///< as messages are called
  std::string_view name;
};
constexpr std::array kOperations = {
    OperationName{"connected", "SESS"},   OperationName{"pong", "PING"},   OperationName{"create", "CREA"},
    OperationName{"delete", "DELE"},      OperationName{"exists", "EXIS"}, OperationName{"getData", "GETD"},
    OperationName{"setData", "SETD"},     OperationName{"getAcl", "GETA"}, OperationName{"setAcl", "SETA"},
    OperationName{"getChildren", "GETC"}, OperationName{"sync", "SYNC"},   OperationName{"multi", "MULT"},
    OperationName{"setWatches", "SETW"},
};

/// Empty for what answers no operation: a watch event, the end of a connection.
std::string_view operation_in(std::string_view reply) {
  const size_t space = std::min(reply.find(' '), reply.size());
  for (const OperationName& one : kOperations) {
    if (one.what != reply.substr(0, space)) continue;
    const bool writes = one.name == "CREA" || one.name == "DELE" || one.name == "SETD" || one.name == "SETA";
    const bool failed = space < reply.size() && reply.substr(space + 1) != "ok";
    return writes && failed ? "NA" : one.name;
  }
  return {};
}

std::string hex(int64_t number) { return hex_text(number); }
std::string milliseconds(TimeUs time) { return std::to_string(time / kMillisecond); }

/// A client's connection, as the server counts it.
struct Served {
  std::string session;
  std::string_view last = "NA";
  int64_t received = 0;
  int64_t sent = 0;
  zk::Zxid zxid = 0;
  TimeUs since_us = 0;
  TimeUs answered_us = 0;
};

/// Whatever a server has seen of its clients since it started.
struct Traffic {
  std::map<std::string, Served> connections;  // by client
  int64_t received = 0;
  int64_t sent = 0;
};

bool is_applied(EventKind kind) {
  return kind == EventKind::kCommitted || kind == EventKind::kFailedRequest || kind == EventKind::kSessionOpened ||
         kind == EventKind::kSessionExpired || kind == EventKind::kSessionClosed || kind == EventKind::kApplied;
}

class TrafficCounter {
 public:
  TrafficCounter(const Trace& trace, const std::string& server) : server_(server) {
    const Snapshot start = trace.snapshot(kNoEvent);
    if (const ServerRow* row = find(start.servers, server)) zxid_ = row->zxid;
    for (const scenario::ServerSpec& other : trace.header().scenario.servers) servers_.push_back(other.id);
  }

  void hear(const Event& event) {
    const EventData& data = event.data;
    if (!data.session.empty() && !data.peer.empty()) sessions_[data.peer] = data.session;
    if (event.lane != server_) return;
    if (is_applied(event.kind)) zxid_ = data.zxid;
    const scenario::Intervention crash = {scenario::Action::kCrash, server_, {}};
    if (event.kind == EventKind::kStarted || fault_of(event) == crash) traffic_ = {};
    if (event.kind == EventKind::kConnectionClosed) traffic_.connections.erase(data.peer);
    if (std::find(servers_.begin(), servers_.end(), data.peer) != servers_.end()) return;
    if (event.kind == EventKind::kArrived) receive(event);
    if (event.kind == EventKind::kSent) send(event);
  }
  const Traffic& traffic() const { return traffic_; }

 private:
  void receive(const Event& event) {
    const std::string& what = event.data.what;
    if (what == "FIN") return;
    if (what == "connect" || what == "reattach") traffic_.connections[event.data.peer] = {.since_us = event.time_us};
    ++traffic_.connections[event.data.peer].received;
    ++traffic_.received;
  }

  void send(const Event& event) {
    if (event.data.what == "FIN") return;
    ++traffic_.sent;
    const auto found = traffic_.connections.find(event.data.peer);
    if (found == traffic_.connections.end()) return;
    Served& served = found->second;
    ++served.sent;
    const std::string_view operation = operation_in(event.data.what);
    if (operation.empty()) return;
    served.last = operation;
    served.zxid = zxid_;
    served.answered_us = event.time_us;
    served.session = sessions_[event.data.peer];
  }

  const std::string& server_;
  std::vector<std::string> servers_;
  std::map<std::string, std::string> sessions_;  // the newest of each client
  zk::Zxid zxid_ = 0;
  Traffic traffic_;
};

/// One server at one moment, ready to answer.
class Respondent {
 public:
  Respondent(const Trace& trace, int64_t index, const std::string& server, ServerReport report)
      : trace_(trace), server_(server), report_(report), now_(trace.snapshot(index)), row_(*find(now_.servers, server)) {
    TrafficCounter counter(trace, server);
    for (int64_t i = 0; i <= index; ++i) counter.hear(trace.event(i));
    traffic_ = counter.traffic();
    known_ = trace.snapshot(known_at(index));
  }

  std::string answer(FourLetters word) const {
    if (row_.process == Process::kCrashed) return "Connection refused\n";
    if (row_.process == Process::kPaused) return "(no answer)\n";
    if (!row_.serving) return "This ZooKeeper instance is not currently serving requests\n";
    switch (word) {
      case FourLetters::kSrvr: return srvr();
      case FourLetters::kMntr: return mntr();
      case FourLetters::kCons: return cons();
      case FourLetters::kDump: return dump();
      case FourLetters::kWchp: return wchp();
    }
    return {};
  }

 private:
  /// The last event of the truth that this server knows: the newest, unless it has something still to apply.
  int64_t known_at(int64_t index) const {
    int64_t known = index;
    for (int64_t i = index; i >= 0; --i) {
      if (!is_commit(i)) continue;
      if (trace_.event(i).data.zxid <= row_.zxid) break;
      known = i - 1;
    }
    return known;
  }
  bool is_commit(int64_t index) const {
    const EventKind kind = trace_.kind_at(index);
    return is_applied(kind) && kind != EventKind::kApplied;
  }

  std::string mode() const {
    switch (row_.role) {
      case ServerRole::kStandalone: return "standalone";
      case ServerRole::kLeading: return "leader";
      case ServerRole::kFollowing: return "follower";
      case ServerRole::kObserving: return "observer";
      default: return std::string(name_of(row_.role));
    }
  }
  bool counts_silence() const { return row_.role == ServerRole::kStandalone || row_.role == ServerRole::kLeading; }

  std::string sid_of(const std::string& session) const {
    const SessionRow* row = find(now_.sessions, session);
    return row == nullptr ? "0x0" : hex(row->session_id);
  }

  int64_t ephemerals() const {
    return std::count_if(known_.znodes.begin(), known_.znodes.end(),
                         [](const auto& znode) { return znode.second.stat.ephemeral_owner != 0; });
  }
  int64_t live_sessions() const {
    return std::count_if(known_.sessions.begin(), known_.sessions.end(),
                         [](const auto& session) { return session.second.life == SessionLife::kLive; });
  }
  int64_t watches() const {
    return std::count_if(now_.watches.begin(), now_.watches.end(),
                         [&](const auto& watch) { return watch.second.server == server_; });
  }

  size_t connections() const { return traffic_.connections.size() + (report_ == ServerReport::kRealistic ? 1 : 0); }

  /// What the server's monotonic clock shows at the start of the run. It is arbitrary, and differs between servers.
  TimeUs clock_origin() const {
    constexpr TimeUs kUptimeStepUs = 16'137'412 * kMillisecond;
    if (report_ == ServerReport::kSimplified) return 0;
    return kUptimeStepUs * (1 + std::distance(now_.servers.begin(), now_.servers.find(server_)));
  }

  std::string srvr() const {
    return "Received: " + std::to_string(traffic_.received) + "\nSent: " + std::to_string(traffic_.sent) +
           "\nConnections: " + std::to_string(connections()) + "\nZxid: " + hex(row_.zxid) +
           "\nMode: " + mode() + "\nNode count: " + std::to_string(known_.znodes.size()) + "\n";
  }

  std::string mntr() const {
    std::string text;
    const auto add = [&](const char* name, const std::string& value) {
      text += std::string(name) + "\t" + value + "\n";
    };
    add("zk_server_state", mode());
    add("zk_ephemerals_count", std::to_string(ephemerals()));
    add("zk_num_alive_connections", std::to_string(connections()));
    add("zk_znode_count", std::to_string(known_.znodes.size()));
    add("zk_global_sessions", std::to_string(live_sessions()));
    add("zk_packets_sent", std::to_string(traffic_.sent));
    add("zk_packets_received", std::to_string(traffic_.received));
    add("zk_watch_count", std::to_string(watches()));
    return text;
  }

  std::string cons() const {
    std::string text;
    for (const auto& [client, served] : traffic_.connections) {
      const SessionRow* session = find(now_.sessions, served.session);
      text += " /" + client + "(recved=" + std::to_string(served.received) + ",sent=" + std::to_string(served.sent);
      if (session != nullptr) {
        text += ",sid=" + hex(session->session_id) + ",lop=" + std::string(served.last) +
                ",est=" + milliseconds(served.since_us) + ",to=" + milliseconds(session->timeout_us) +
                ",lzxid=" + hex(served.zxid) + ",lresp=" + milliseconds(clock_origin() + served.answered_us);
      }
      text += ")\n";
    }
    return text + "\n";
  }

  /// Who counts the silence of sessions knows when each will expire; others know that they are there.
  std::string tracked_sessions() const {
    std::map<TimeUs, std::vector<std::string>> sets;
    std::string others;
    int64_t count = 0;
    for (const auto& [id, session] : known_.sessions) {
      if (session.life != SessionLife::kLive) continue;
      ++count;
      sets[session.expires_us].push_back(hex(session.session_id));
      others += hex(session.session_id) + "\t" + milliseconds(session.timeout_us) + "ms\n";
    }
    if (!counts_silence()) return "Global Sessions(" + std::to_string(count) + "):\n" + others;
    std::string text = "Session Sets (" + std::to_string(sets.size()) + ")/(" + std::to_string(count) + "):\n";
    for (const auto& [expires_us, ids] : sets) {
      text += std::to_string(ids.size()) + " expire at " + time_text(expires_us) + ":\n";
      for (const std::string& id : ids) text += "\t" + id + "\n";
    }
    return text;
  }

  std::string dump() const {
    std::map<std::string, std::string> owned;  // by session
    for (const auto& [path, znode] : known_.znodes) {
      if (znode.stat.ephemeral_owner != 0) owned[hex(znode.stat.ephemeral_owner)] += "\t" + path + "\n";
    }
    std::string text = "SessionTracker dump:\n" + tracked_sessions() +
                       "ephemeral nodes dump:\nSessions with Ephemerals (" + std::to_string(owned.size()) + "):\n";
    for (const auto& [id, paths] : owned) text += id + ":\n" + paths;
    return text;
  }

  std::string wchp() const {
    std::map<std::string, std::string> watched;  // by path
    for (const auto& [id, watch] : now_.watches) {
      if (watch.server != server_ || watch.table != WatchTable::kData) continue;
      watched[watch.path] += "\t" + sid_of(watch.session) + "\n";
    }
    std::string text;
    for (const auto& [path, ids] : watched) text += path + "\n" + ids;
    return text + "\n";
  }

  const Trace& trace_;
  const std::string& server_;
  const ServerReport report_;
  const Snapshot now_;
  const ServerRow& row_;
  Snapshot known_;  // the truth as far as this server has applied it
  Traffic traffic_;
};

}  // namespace

std::string_view name_of(FourLetters word) {
  switch (word) {
    case FourLetters::kSrvr: return "srvr";
    case FourLetters::kMntr: return "mntr";
    case FourLetters::kCons: return "cons";
    case FourLetters::kDump: return "dump";
    case FourLetters::kWchp: return "wchp";
  }
  return "unknown";
}

std::string answer_to(FourLetters word, const Trace& trace, int64_t index, const std::string& server,
                      ServerReport report) {
  return Respondent(trace, index, server, report).answer(word);
}

}  // namespace lockstep::trace
