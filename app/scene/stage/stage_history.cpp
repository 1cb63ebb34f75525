#include "scene/stage/stage_history.h"

#include <algorithm>

#include "recipes/passwords.h"
#include "recipes/traits.h"
#include "trace/time_math.h"

namespace lockstep::scene {
namespace {

/// The number of events up to the moment shown; 0 in large runs, which are not searched, to keep frames cheap.
int64_t searchable_events(const StageInput& input) {
  return input.snapshot.clients.size() > kSearchedClientsMax ? 0 : recent_events(input).end;
}

/// Walks backwards through a bounded number of one client's events, or of all events if `client` is empty.
class PastEvents {
 public:
  PastEvents(const StageInput& input, std::string_view client) : history_(input.history), client_(client) {
    constexpr int64_t kEventsMax = 20000;
    end_ = searchable_events(input);
    begin_ = std::max<int64_t>(end_ - kEventsMax, 0);
  }

  void stop_at(TimeUs time_us) {
    if (end_ > begin_) begin_ = std::max(begin_, history_->index_at(time_us) + 1);
  }

  void start_before(int64_t index) { end_ = std::min(end_, index); }

  std::optional<trace::Event> previous(std::initializer_list<trace::EventKind> kinds) {
    while (end_ > begin_) {
      --end_;
      const bool wanted = std::find(kinds.begin(), kinds.end(), history_->kind_at(end_)) != kinds.end();
      if (wanted && (client_.empty() || history_->lane_at(end_) == client_)) return history_->event(end_);
    }
    return std::nullopt;
  }

 private:
  const trace::Trace* history_;
  std::string_view client_;
  int64_t begin_ = 0;
  int64_t end_ = 0;
};

/// "NoNode", or "Ok" followed by what a console printed. Empty if the client has not had a reply since it started.
std::string previous_result(PastEvents& events) {
  constexpr std::string_view kPrefix = "reply ";
  while (const auto event = events.previous({trace::EventKind::kInput, trace::EventKind::kStarted})) {
    if (event->kind == trace::EventKind::kStarted) break;
    if (event->data.what.starts_with(kPrefix)) return event->data.what.substr(kPrefix.size());
  }
  return {};
}

ReplyView console_reply(PastEvents& events, std::span<const std::string> commands) {
  const std::string result = previous_result(events);
  if (result.empty()) return {};
  const auto line = events.previous({trace::EventKind::kLine});
  if (!line || line->data.line < 1 || line->data.line > std::ssize(commands)) return {};
  const std::string command = recipes::masked_command(commands[static_cast<size_t>(line->data.line - 1)]);
  const std::string name = command.contains(';') ? "multi" : command.substr(0, command.find(' '));
  const std::string status = result.substr(0, result.find(' '));
  std::string output = result.substr(result.find(' ') + 1);
  if (name == "ls" && output == "Ok") output = "[]";
  return {.text = command + " → " + output,
          .brief_text = name + " → " + (output.size() <= 8 ? output : status),
          .status = status};
}

/// The input with which the client received the lock's children in its current attempt.
std::optional<trace::Event> last_listing(const StageInput& input, const Member& member) {
  using trace::EventKind;
  PastEvents events(input, member.id);
  while (auto event = events.previous({EventKind::kInput, EventKind::kStarted, EventKind::kReleased, EventKind::kLost,
                                       EventKind::kTimedOut, EventKind::kCancelled, EventKind::kFailed})) {
    if (event->kind != EventKind::kInput) break;
    if (event->data.what != "reply Ok" || event->cause < 0) continue;
    const trace::EventData reply = input.history->event(event->cause).data;
    if (reply.path == input.scenario.lock_path && reply.what.starts_with("getChildren")) return event;
    if (reply.what.starts_with("create")) break;  // A new znode starts a new attempt.
  }
  return std::nullopt;
}

}  // namespace

RecentEvents recent_events(const StageInput& input) {
  constexpr int64_t kRecentEventsMax = 4000;
  if (input.history == nullptr) return {};
  const int64_t last = input.event != nullptr ? input.event->index : input.history->index_at(input.snapshot.time_us);
  const int64_t end = std::min(last + 1, input.history->size());
  return {std::max<int64_t>(end - kRecentEventsMax, 0), end};
}

std::optional<trace::Event> line_before(const StageInput& input, std::string_view client, int64_t begin,
                                        int64_t index) {
  for (int64_t i = index; i >= begin; --i) {
    if (input.history->kind_at(i) == trace::EventKind::kLine && input.history->lane_at(i) == client)
      return input.history->event(i);
  }
  return std::nullopt;
}

std::string short_guid(std::string_view path) {
  constexpr std::string_view kPrefix = "_c_";
  constexpr size_t kShown = 4;
  if (path.empty()) return {};
  const std::string_view name = zk::name_in(path);
  return name.starts_with(kPrefix) ? std::string(name.substr(kPrefix.size(), kShown)) : std::string();
}

ReplyView last_reply(const StageInput& input, const Member& member) {
  if (member.spec == nullptr || member.row->process == trace::Process::kCrashed) return {};
  PastEvents events(input, member.id);
  const recipes::Traits traits = recipes::traits_of(member.spec->options);
  if (traits.is_console) return console_reply(events, traits.commands);
  constexpr TimeUs kErrorShownFor = kSecond;
  events.stop_at(trace::between(kErrorShownFor, input.snapshot.time_us));
  const std::string result = previous_result(events);
  // A single-node lock sets its watch right after the failed create, which is the reason why it waits.
  const bool waits_for_node = traits.single_node && member.row->belief == recipes::Belief::kWaiting;
  if (waits_for_node && result == "Ok" && previous_result(events) == "NodeExists") {
    return {.text = "create → NodeExists", .brief_text = "NodeExists", .status = "NodeExists"};
  }
  return result == "Ok" ? ReplyView{} : ReplyView{.text = result, .status = result};
}

std::optional<trace::Snapshot> snapshot_last_listed(const StageInput& input, const Member& member) {
  const std::optional<trace::Event> listing = last_listing(input, member);
  if (!listing) return std::nullopt;
  // The reply's zxid identifies the state that was read, even if it came from a lagging follower.
  PastEvents events(input, {});
  events.start_before(listing->index);
  while (const auto commit = events.previous(
             {trace::EventKind::kCommitted, trace::EventKind::kSessionExpired, trace::EventKind::kSessionClosed})) {
    if (commit->data.zxid <= listing->data.zxid) return input.history->snapshot(commit->index);
  }
  return std::nullopt;
}

bool has_sent_command(const StageInput& input, const Member& member) {
  const auto event = PastEvents(input, member.id).previous({trace::EventKind::kLine, trace::EventKind::kStarted});
  return event && event->kind == trace::EventKind::kLine && event->data.line == member.row->line;
}

std::optional<int64_t> last_value_read(const StageInput& input, const Member& member) {
  using trace::EventKind;
  PastEvents events(input, {});
  bool is_before_grant = member.row->belief == trace::Belief::kHolding;  // The grant may be the very next event.
  while (const auto event = events.previous(
             {EventKind::kResourceRead, EventKind::kAcquired, EventKind::kReleased, EventKind::kLost})) {
    if (event->kind == EventKind::kResourceRead) {
      if (event->data.peer == member.id && event->data.what != "known") return event->data.value;
    } else if (event->lane == member.id) {
      if (event->kind == EventKind::kAcquired) {
        is_before_grant = true;
      } else if (is_before_grant) {
        break;  // The end of its previous turn.
      }
    }
  }
  return std::nullopt;
}

std::string followed_data(const StageInput& input, const Member& member) {
  const auto data_in = [&](const trace::Snapshot& snapshot) {
    const trace::ZnodeRow* node = trace::find(snapshot.znodes, input.scenario.lock_path);
    return node != nullptr && node->stat.version == member.row->token ? node->data : std::string();
  };
  std::string data = data_in(input.snapshot);
  if (!data.empty()) return data;
  const auto adopted = PastEvents(input, member.id).previous({trace::EventKind::kAdopted});
  if (!adopted) return {};
  data = data_in(input.history->snapshot(adopted->index));
  // The znode may have changed again before the client read the reply.
  constexpr int kCommitsMax = 8;
  PastEvents events(input, {});
  events.start_before(adopted->index);
  for (int i = 0; i < kCommitsMax && data.empty(); ++i) {
    const auto commit = events.previous({trace::EventKind::kCommitted});
    if (!commit) break;
    data = data_in(input.history->snapshot(commit->index - 1));
  }
  return data;
}

}  // namespace lockstep::scene
