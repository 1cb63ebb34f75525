#include "trace/history.h"

#include <algorithm>
#include <mutex>
#include <set>
#include <utility>

#include "trace/delta.h"
#include "trace/fact_tracker.h"
#include "trace/locks.h"
#include "trace/troubles.h"

namespace lockstep::trace {
namespace {

Thought thought_in(const ClientRow& row) {
  using Kind = Thought::Kind;
  if (row.process == Process::kCrashed) return {};
  switch (row.belief) {
    case Belief::kHolding: return {Kind::kHolds};
    case Belief::kAcquiring:
    case Belief::kWaiting: return {row.locks_held > 0 ? Kind::kHoldsSome : Kind::kWaits};
    case Belief::kTimedOut: return {Kind::kGaveUp};
    case Belief::kFollowing: return {Kind::kFollows, row.token};
    default: return {};
  }
}

bool is_client_notice(EventKind kind) {
  switch (kind) {
    case EventKind::kAcquired:
    case EventKind::kSuspended:
    case EventKind::kLost:
    case EventKind::kReleased:
    case EventKind::kTimedOut:
    case EventKind::kCancelled:
    case EventKind::kFailed:
    case EventKind::kAdopted:
    case EventKind::kExpired: return true;
    default: return false;
  }
}

/// Returns whether the set has changed.
bool set_membership(std::set<size_t>& members, size_t member, bool is_member) {
  return is_member ? members.insert(member).second : members.erase(member) > 0;
}

}  // namespace

/// Extends the history of one trace. For each event, it looks only at the rows that the event has changed.
class HistoryReader {
 public:
  explicit HistoryReader(const Trace& run)
      : run_(run),
        cursor_(run),
        facts_(run, cursor_.snapshot()),
        has_lock_(scenario::has_lock(played())),
        uses_redis_(scenario::uses_redis(played())) {
    for (const scenario::ClientSpec& client : played().clients) number_of(client.id);
    for (const auto& [id, row] : now().clients) read_client(id);
    for (const auto& [id, row] : now().links) read_link(id);
    read_servers();
    read_value();
    read_holders();
    read_overlaps();
  }

  static const History& up_to_date(const Trace& run) {
    static std::mutex mutex;  // Several threads may read one trace.
    const std::scoped_lock lock(mutex);
    if (!run.history_.kept) run.history_.kept = std::make_shared<HistoryReader>(run);
    HistoryReader& reader = *run.history_.kept;
    while (reader.cursor_.index() + 1 < run.size()) reader.read_next();
    return reader.history_;
  }

 private:
  /// What a client's tracks do not say.
  struct ClientState {
    int32_t jobs = 0;
    int64_t last_line = kNoEvent;
  };

  const scenario::Scenario& played() const { return run_.header().scenario; }
  const Snapshot& now() const { return cursor_.snapshot(); }

  template <class State>
  void follow(Track<State>& track, const std::type_identity_t<State>& state) const {
    track.follow(state, cursor_.index(), now().time_us);
  }

  size_t number_of(std::string_view client) {
    if (const auto found = history_.client_numbers.find(client); found != history_.client_numbers.end())
      return found->second;
    history_.client_numbers.emplace(client, history_.clients.size());
    history_.clients.push_back({std::string(client)});
    states_.emplace_back();
    return history_.clients.size() - 1;
  }

  void read_next() {
    const int64_t index = cursor_.index() + 1;
    cursor_.seek(index);
    bool changes_lock = false;
    bool changes_messages = false;
    for (const RowRef& row : run_.touched(index)) {
      switch (row.table) {
        case kTableNumber<ClientRow>: read_client(row.id); break;
        case kTableNumber<LinkRow>: read_link(row.id); break;
        case kTableNumber<ResourceRow>: read_value(); break;
        case kTableNumber<MessageRow>: changes_messages = true; break;
        case kTableNumber<SessionRow>: changes_lock = changes_lock || has_ended(row.id); break;
        case kTableNumber<ServerRow>:
          read_servers();
          changes_lock = changes_lock || uses_redis_;
          break;
        case kTableNumber<ZnodeRow>:
        case kTableNumber<KeyRow>: changes_lock = true; break;
        default: break;
      }
    }
    if (changes_messages) {
      for (const auto& [link, client] : held_links_) read_client(client);
    }
    if (changes_lock) facts_.read(index);
    // A Redis key can run out without an event, and a real client may name its node in any way.
    const bool may_have_changed = are_overlaps_outdated_ && (facts_.is_real() || uses_redis_);
    if (changes_lock || may_have_changed) read_holders();
    if (are_overlaps_outdated_) read_overlaps();
    read_event(index);
  }

  bool has_ended(std::string_view session) const {
    const SessionRow* row = find(now().sessions, session);
    return row == nullptr || row->life != SessionLife::kLive;
  }

  void read_client(std::string_view id) {
    const ClientRow* row = find(now().clients, id);
    if (row == nullptr) return;
    const size_t number = number_of(id);
    ClientHistory& own = history_.clients[number];
    const bool works = row->works && row->process != Process::kCrashed;
    if (works && own.jobs.latest() == 0) ++states_[number].jobs;
    const bool has_blocked_link = !blocked_links_.empty();
    const Trouble trouble = has_blocked_link ? trouble_of(now(), own.id, *row) : process_trouble(row->process);
    follow(own.thoughts, thought_in(*row));
    follow(own.troubles, trouble);
    follow(own.jobs, works ? states_[number].jobs : 0);
    follow(own.connections, known_connection(*row));
    follow(own.delayed_writes, has_blocked_link && has_delayed_write(now(), own.id));
    if (set_membership(believers_, number, believes_to_hold(*row))) are_overlaps_outdated_ = true;
    if (set_membership(workers_, number, works)) are_overlaps_outdated_ = true;
  }

  void read_link(std::string_view id) {
    const std::string link(id);
    const LinkRow* row = find(now().links, id);
    const bool was_blocked = blocked_links_.erase(link) > 0;
    const bool is_blocked = row != nullptr && (row->cut || row->held);
    if (!was_blocked && !is_blocked) return;
    if (is_blocked) blocked_links_.insert(link);
    held_links_.erase(link);
    const size_t arrow = id.find('>');
    for (const std::string_view end : {id.substr(0, arrow), id.substr(arrow + 1)}) {
      if (is_blocked && row->held && now().clients.contains(end)) held_links_.emplace(link, end);
      read_client(end);
    }
    read_servers();
  }

  void read_servers() {
    for (const auto& [id, row] : now().servers) {
      ServerHistory& server = history_.servers[id];
      follow(server.roles, row.process == Process::kCrashed ? std::nullopt : std::optional(row.role));
      follow(server.troubles, blocked_links_.empty() ? process_trouble(row.process) : trouble_of(now(), id, row));
    }
  }

  void read_value() {
    const ResourceRow* row = find(now().resources, played().resource.id);
    follow(history_.values, row != nullptr ? row->value : played().resource.initial_value);
  }

  bool is_outsiders(const std::string& path) const {
    const SessionRow* session = find(now().sessions, now().znodes.at(path).owner);
    return session == nullptr || !now().clients.contains(session->client);
  }

  void read_holders() {
    if (!has_lock_) return;
    const Truth& truth = facts_.lock_truth();
    Holders holders;
    const auto add_holders_of = [&](const Truth& lock) {
      for (const std::string& id : lock.holders) {
        const ClientRow* row = find(now().clients, id);
        if (row != nullptr && holds_all(truth, id, *row)) holders.clients.push_back(number_of(id));
      }
    };
    add_holders_of(truth);
    for (const Truth& other : truth.others) add_holders_of(other);
    std::sort(holders.clients.begin(), holders.clients.end());
    holders.clients.erase(std::unique(holders.clients.begin(), holders.clients.end()), holders.clients.end());
    holders.is_outsider = !truth.queue.empty() && is_outsiders(zk::path_in(truth.lock_path, truth.queue.front()));
    if (holders == history_.holders.latest()) return;
    for (const size_t client : holders.clients) {
      std::optional<TimeUs>& first_us = history_.clients[client].first_held_us;
      if (!first_us) first_us = now().time_us;
    }
    follow(history_.holders, holders);
    are_overlaps_outdated_ = true;
  }

  bool share_a_lock(size_t one, size_t other) const {
    const ClientRow& second = now().clients.at(history_.clients[other].id);
    const std::vector<std::string_view> locks = locks_of(now().clients.at(history_.clients[one].id), run_.lock_path());
    return std::any_of(locks.begin(), locks.end(),
                       [&](std::string_view lock) { return takes_lock(second, lock, run_.lock_path()); });
  }

  void read_overlaps() {
    are_overlaps_outdated_ = false;
    const std::vector<size_t>& holders = history_.holders.latest().clients;
    const auto conflicts = [&](size_t client) {
      const auto is_rival = [&](size_t other) { return other != client && share_a_lock(client, other); };
      return !std::binary_search(holders.begin(), holders.end(), client) &&
             std::any_of(believers_.begin(), believers_.end(), is_rival);
    };
    const auto listed_if = [](bool condition, const std::set<size_t>& clients) {
      return condition ? std::vector<size_t>(clients.begin(), clients.end()) : std::vector<size_t>();
    };
    follow(history_.overlaps, listed_if(std::any_of(believers_.begin(), believers_.end(), conflicts), believers_));
    follow(history_.job_overlaps, listed_if(workers_.size() > 1 && holders.size() < 2, workers_));
  }

  void read_event(int64_t index) {
    using Kind = HistoryMark::Kind;
    const EventKind kind = run_.kind_at(index);
    const auto mark = [&](Kind what, const std::string& client) {
      if (now().clients.contains(client)) history_.marks.push_back({what, index, now().time_us, number_of(client)});
    };
    if (is_client_notice(kind)) return mark(Kind::kNotice, run_.lane_at(index));
    switch (kind) {
      case EventKind::kLine: states_[number_of(run_.lane_at(index))].last_line = index; break;
      case EventKind::kDeadline: read_deadline(run_.event(index)); break;
      case EventKind::kSessionExpired: mark(Kind::kExpiry, run_.event(index).data.peer); break;
      case EventKind::kWriteAccepted: mark(Kind::kWrite, run_.event(index).data.peer); break;
      case EventKind::kWriteRefused: {
        const EventData write = run_.event(index).data;
        mark(write.stale ? Kind::kFencedWrite : Kind::kRejectedWrite, write.peer);
        break;
      }
      case EventKind::kResourceRead: {
        const EventData read = run_.event(index).data;
        mark(kind_of_read(read), read.peer);
        break;
      }
      default: break;
    }
  }

  /// The next job may start in the event that ends a canceled one.
  void read_deadline(const Event& deadline) {
    if (deadline.data.what != recipes::name_of(recipes::DeadlineId::kWorkStopped)) return;
    const size_t number = number_of(deadline.lane);
    Track<int32_t>& jobs = history_.clients[number].jobs;
    if (jobs.latest() != 0) follow(jobs, ++states_[number].jobs);
  }

  HistoryMark::Kind kind_of_read(const EventData& read) const {
    using Kind = HistoryMark::Kind;
    if (read.what == "claim") return Kind::kClaim;
    if (read.what == "claim refused") return Kind::kRejectedClaim;
    if (read.what == "known") return Kind::kFencedWrite;
    const auto client = history_.client_numbers.find(read.peer);
    const int64_t line = client == history_.client_numbers.end() ? kNoEvent : states_[client->second].last_line;
    return line != kNoEvent && run_.event(line).data.what == "check" ? Kind::kCheck : Kind::kRead;
  }

  const Trace& run_;
  Cursor cursor_;
  FactTracker facts_;
  const bool has_lock_;
  const bool uses_redis_;
  History history_;
  std::vector<ClientState> states_;  // like history_.clients
  std::set<size_t> believers_;
  std::set<size_t> workers_;
  std::set<std::string> blocked_links_;
  std::map<std::string, std::string> held_links_;  // each with the client at one of its ends
  bool are_overlaps_outdated_ = false;
};

const ClientHistory* History::find_client(std::string_view id) const {
  const auto found = client_numbers.find(id);
  return found == client_numbers.end() ? nullptr : &clients[found->second];
}

const History& history_of(const Trace& run) { return HistoryReader::up_to_date(run); }

}  // namespace lockstep::trace
