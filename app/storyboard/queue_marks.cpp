// The marks of a run's log that depend on earlier events.
#include "recipes/behavior.h"
#include "scenario/client_spec.h"
#include "scene/views/parts.h"
#include "storyboard/run_log.h"
#include "trace/facts.h"
#include "trace/quorum.h"

namespace lockstep::storyboard {
namespace {

bool is_queue_node(const trace::Trace& run, const std::string& path) {
  return !path.empty() && zk::parent_of(path) == run.lock_path();
}

std::optional<Mark> outside_mark(const trace::Trace& run, int64_t index) {
  if (!views::is_real(run)) return std::nullopt;
  const trace::Event event = run.event(index);
  const bool changes_queue =
      event.kind != trace::EventKind::kCommitted || event.data.what == "create" || event.data.what == "delete";
  if (!changes_queue || run.last().clients.contains(event.data.peer) || !is_queue_node(run, event.data.path))
    return std::nullopt;
  return Mark{.event = index, .kind = MarkKind::kChange, .topic = MarkTopic::kOutside};
}

bool deletes_node(const trace::Trace& run, int64_t index) {
  if (index == trace::kNoEvent) return false;
  const trace::Event event = run.event(index);
  return event.kind == trace::EventKind::kSessionExpired || event.kind == trace::EventKind::kSessionClosed ||
         (event.kind == trace::EventKind::kCommitted && event.data.what == "delete");
}

/// If this event has removed the first node, and the next one is not a client's of this run.
std::optional<Mark> outside_holder_mark(const trace::Trace& run, int64_t index) {
  if (!views::is_real(run) || !deletes_node(run, index)) return std::nullopt;
  const trace::Snapshot now = run.snapshot(index);
  const std::vector<std::string> queue = trace::truth_of(now, run.lock_path()).queue;
  const std::vector<std::string> before = trace::truth_of(run.snapshot(index - 1), run.lock_path()).queue;
  if (queue.empty() || before.empty() || queue.front() == before.front()) return std::nullopt;
  const std::string& owner = now.znodes.at(zk::path_in(run.lock_path(), queue.front())).owner;
  if (now.clients.contains(views::client_of(owner))) return std::nullopt;
  return Mark{.event = index, .kind = MarkKind::kChange, .topic = MarkTopic::kOutsideHolds};
}

}  // namespace

bool more_watches_fire(const trace::Trace& run, int64_t position) {
  int64_t next = position + 1;
  while (next < run.size() && run.kind_at(next) == trace::EventKind::kSent) ++next;
  return next < run.size() && run.kind_at(next) == trace::EventKind::kWatchFired &&
         run.time_at(next) == run.time_at(position);
}

std::optional<Mark> QueueMarks::read(const trace::Trace& run, int64_t index) {
  using trace::EventKind;
  switch (run.kind_at(index)) {
    case EventKind::kWatchFired: return read_fired_watch(run, run.event(index));
    case EventKind::kSent: return woken_.empty() ? std::nullopt : read_message(run, run.event(index));
    case EventKind::kAcquired: woken_.erase(run.lane_at(index)); break;
    case EventKind::kConnected: disconnected_.erase(run.lane_at(index)); break;
    case EventKind::kDisconnected: return read_disconnect(run, run.event(index));
    case EventKind::kLine:
      if (may_look_up_.contains(run.lane_at(index)) && run.event(index).data.what == "find") {
        may_look_up_.erase(run.lane_at(index));
        return Mark{index, MarkKind::kChange};
      }
      break;
    case EventKind::kCommitted:
    case EventKind::kSessionExpired:
    case EventKind::kSessionClosed:
      if (const std::optional<Mark> mark = outside_mark(run, index)) return mark;
      return outside_holder_mark(run, index);
    default: break;
  }
  return std::nullopt;
}

std::optional<Mark> QueueMarks::read_fired_watch(const trace::Trace& run, const trace::Event& fired) {
  if (!deletes_node(run, fired.cause)) return std::nullopt;
  notifications_ = fired.cause == release_ ? notifications_ + 1 : 1;
  release_ = fired.cause;
  if (more_watches_fire(run, fired.index)) return std::nullopt;
  if (notifications_ > 1) return Mark{.event = fired.index, .topic = MarkTopic::kHerd, .count = notifications_};
  woken_.insert(fired.data.peer);
  return std::nullopt;
}

std::optional<Mark> QueueMarks::read_message(const trace::Trace& run, const trace::Event& sent) {
  if (sent.data.what == "create") woken_.erase(sent.lane);
  const bool sets_watch = sent.data.what == "getData ok" || sent.data.what == "exists ok";
  if (!sets_watch || !is_queue_node(run, sent.data.path) || woken_.erase(sent.data.peer) == 0) return std::nullopt;
  return Mark{.event = sent.index, .kind = MarkKind::kChange, .topic = MarkTopic::kNewWatch};
}

/// A holder that reacts has a mark of its own. When a server fails, the others are not listed one by one.
std::optional<Mark> QueueMarks::read_disconnect(const trace::Trace& run, const trace::Event& event) {
  if (scenario::uses_redis(run.header().scenario) || !disconnected_.insert(event.lane).second) return std::nullopt;
  may_look_up_.insert(event.lane);
  const trace::Snapshot before = run.snapshot(event.index - 1);
  const trace::ClientRow* row = trace::find(before.clients, event.lane);
  if (row == nullptr) return std::nullopt;
  const bool is_cut =
      trace::is_blocked(before, event.lane, row->server) || trace::is_blocked(before, row->server, event.lane);
  const bool ignores =
      recipes::behavior_of(scenario::spec_of(run.header().scenario, event.lane).options).ignores_disconnects;
  if (!is_cut || (trace::believes_to_hold(*row) && !ignores)) return std::nullopt;
  return Mark{event.index, MarkKind::kChange};
}

}  // namespace lockstep::storyboard
