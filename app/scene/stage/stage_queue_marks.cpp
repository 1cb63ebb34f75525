#include "scene/stage/stage_queue_marks.h"

#include <algorithm>

#include "i18n/messages.h"
#include "recipes/plan.h"
#include "recipes/traits.h"
#include "scene/stage/stage_history.h"
#include "scene/stage/stage_views.h"
#include "trace/quorum.h"
#include "trace/time_math.h"

namespace lockstep::scene {
namespace {

bool has_watch(const trace::Snapshot& snapshot, const trace::ClientRow& client) {
  return std::any_of(snapshot.watches.begin(), snapshot.watches.end(),
                     [&](const auto& watch) { return watch.second.session == client.session; });
}

bool expects_message(const trace::Snapshot& snapshot, std::string_view client) {
  return std::any_of(snapshot.messages.begin(), snapshot.messages.end(), [&](const auto& entry) {
    const trace::MessageRow& message = entry.second;
    const trace::LinkRow* link = trace::find(snapshot.links, message.link);
    return link != nullptr && (link->from == client || link->to == client) && message.what != "ping" &&
           message.what != "pong";
  });
}

/// As Facts::stuck_waiters, but without a client whose session has ended: it is about to be told.
bool is_stuck_in(const trace::Snapshot& snapshot, std::string_view client) {
  const trace::ClientRow* row = trace::find(snapshot.clients, client);
  if (row == nullptr || row->belief != recipes::Belief::kWaiting) return false;
  const bool rests = row->process == trace::Process::kRunning && row->connection == trace::Connection::kConnected &&
                     row->unread == 0 && row->inputs == 0 && !row->at_line && !row->works;
  const trace::SessionRow* session = trace::find(snapshot.sessions, row->session);
  if (!rests || session == nullptr || session->life != trace::SessionLife::kLive) return false;
  return !has_watch(snapshot, *row) && !expects_message(snapshot, client);
}

/// Within a moment, what will wake a client may not have been sent yet. The end of the moment therefore has to agree.
bool is_stuck(const StageInput& input, const Member& member) {
  if (!is_stuck_in(input.snapshot, member.id)) return false;
  if (input.history == nullptr || input.event == nullptr) return true;
  const int64_t end = input.history->index_at(input.snapshot.time_us);
  return end <= input.event->index || is_stuck_in(input.history->snapshot(end), member.id);
}

void mark_stuck(const StageInput& input, const Member& member, ClientView& client) {
  client.stuck = true;
  client.wake = Wake::kNone;
  const recipes::Behavior behavior = behavior_of(member);
  client.chip =
      i18n::message(input.language, behavior.acquire_timeout_us > 0 ? "scene.stuck_until_timeout" : "scene.stuck");
  client.brief_chip = i18n::message(input.language, "scene.stuck_no_watch");
  client.tooltip += "\n" + client.chip;
  if (behavior.sticks_only_by_lost_wake_up) {
    client.chip = i18n::message(input.language, "scene.missed_wake_up");
    client.brief_chip = i18n::message(input.language, "scene.missed_wake_up_briefly");
    client.tooltip += "\n" + client.chip;
  } else if (client.note.empty() && behavior.ignores_no_node) {
    client.note = {i18n::tr(input.language, "scene.note_ignores_no_node")};
  }
}

/// Marks the nodes that a client has left in the queue, by giving up or by creating another one.
void mark_abandoned_nodes(const StageInput& input, const Member& member, ClientView& client) {
  if (!behavior_of(member).can_abandon_nodes) return;
  const trace::ClientRow& row = *member.row;
  const bool gave_up = row.belief == recipes::Belief::kTimedOut || row.belief == recipes::Belief::kCancelled ||
                       row.belief == recipes::Belief::kFailed;
  for (NodeView& node : client.nodes) {
    const bool superseded = !row.node.empty() && node.path != row.node && node.session.empty();
    if (node.place < 0 || !(gave_up || superseded)) continue;
    node.brief_note = i18n::message(input.language, "scene.abandoned");
    // Before the czxid, because a narrow box cuts the note there.
    node.note.insert(std::min(node.note.rfind(" · czxid"), node.note.size()), " · " + node.brief_note);
    node.tooltip += "\n" + node.brief_note;
  }
}

/// While the znode holds an invalid value, marks a follower that validates, and says when it has rejected the value.
void mark_validation(const StageInput& input, const Member& member, ClientView& client) {
  const trace::ClientRow& row = *member.row;
  if (member.spec == nullptr || row.belief != recipes::Belief::kFollowing || row.process == trace::Process::kCrashed) {
    return;
  }
  const recipes::Behavior behavior = behavior_of(member);
  const trace::ZnodeRow* node = trace::find(input.snapshot.znodes, input.scenario.lock_path);
  if (!behavior.validates_number || node == nullptr || recipes::number_in(node->data).has_value()) return;
  if (client.note.empty()) {
    client.note = {i18n::tr(input.language, "scene.note_validates"),
                   i18n::tr(input.language, "scene.note_validates_briefly")};
  }
  // The read sets the watch, so on a single server a client that waits with a watch has read the current value.
  const bool watches = has_watch(input.snapshot, row);
  const bool waits =
      row.line > 0 && recipes::line_id(scenario::recipe_of(input.scenario, *member.spec), row.line) == "wait";
  const bool has_read = watches && waits && behavior.watches_with_read && input.snapshot.servers.size() == 1;
  if (!has_read || row.token >= node->stat.version) return;
  client.chip = i18n::tr(input.language, "scene.rejected_version", std::to_string(node->stat.version));
  client.tooltip += "\n" + client.chip;
}

bool has_left_queue(const Member& member) {
  using recipes::Belief;
  const Belief belief = member.row->belief;
  return member.spec != nullptr && recipes::traits_of(member.spec->options).contends && belief != Belief::kAcquiring &&
         belief != Belief::kWaiting && belief != Belief::kUntold;
}

void mark_leftover_watches(const StageInput& input, const Census& census, StageModel& model) {
  for (WatchView& watch : model.watches) {
    ClientView& client = model.columns[watch.from].client;
    NodeView& node = client.nodes[watch.from_node];
    const Member* member = member_named(census, client.id);
    if (node.kind != NodeView::Kind::kNone || member == nullptr || !has_left_queue(*member)) continue;
    watch.leftover = true;
    node.note = i18n::message(input.language, "scene.leftover_watch");
    node.brief_note = i18n::message(input.language, "scene.leftover_watch_briefly");
    node.tooltip = i18n::message(input.language, "scene.leftover_watch_tip");
    node.watch_note.clear();
  }
}

void show_guids(StageModel& model) {
  for (ColumnView& column : model.columns) {
    for (NodeView& node : column.client.nodes) {
      const std::string guid = short_guid(node.path);
      if (!guid.empty()) node.name.insert(node.name.rfind('/') + 1, guid + "…");
    }
  }
}

/// When the notification that is on its way to the client was sent.
std::optional<TimeUs> notification_sent_us(const trace::Snapshot& snapshot, const ClientView& client) {
  const std::string link = client.server + ">" + client.id;
  for (const auto& [id, message] : snapshot.messages) {
    if (message.link == link && message.what.starts_with("Node")) return message.sent_us;
  }
  return std::nullopt;
}

Wake wake_of(const StageInput& input, const Member& member, const ClientView& client) {
  const trace::ClientRow& row = *member.row;
  const bool queued = row.belief == recipes::Belief::kWaiting || row.belief == recipes::Belief::kAcquiring;
  if (!queued || row.process != trace::Process::kRunning || row.connection != trace::Connection::kConnected) {
    return Wake::kNone;
  }
  if (const std::optional<TimeUs> sent_us = notification_sent_us(input.snapshot, client)) {
    constexpr TimeUs kDelayedAfter = 250 * kMillisecond;
    const bool blocked = is_blocked(input.snapshot, client.server, client.id);
    return blocked || trace::between(*sent_us, now_of(input)) > kDelayedAfter ? Wake::kNone : Wake::kWaking;
  }
  if (has_watch(input.snapshot, row)) return client.holds ? Wake::kNone : Wake::kWaitingAgain;
  const bool blocked_without_watch =
      member.spec != nullptr && row.unread == 0 && row.inputs == 0 &&
      recipes::line_id(scenario::recipe_of(input.scenario, *member.spec), row.line) == "wait";
  // A notification that fires at this very moment may not have been sent yet.
  return blocked_without_watch && client.fired_watch.empty() ? Wake::kNone : Wake::kWaking;
}

}  // namespace

std::string short_guid(std::string_view path) {
  constexpr std::string_view kPrefix = "_c_";
  constexpr size_t kShown = 4;
  if (path.empty()) return {};
  const std::string_view name = zk::name_in(path);
  return name.starts_with(kPrefix) ? std::string(name.substr(kPrefix.size(), kShown)) : std::string();
}

void mark_queue(const StageInput& input, const Census& census, StageModel& model) {
  if (census.truth.by_redis) return;
  mark_leftover_watches(input, census, model);
  if (census.members.size() > kUnfoldedClientsMax) return;
  bool searched = false;
  for (ColumnView& column : model.columns) {
    const Member* member = member_named(census, column.client.id);
    if (member == nullptr) continue;
    if (!input.hidden.watches && is_stuck(input, *member)) mark_stuck(input, *member, column.client);
    mark_abandoned_nodes(input, *member, column.client);
    mark_validation(input, *member, column.client);
    searched = searched || searches_by_guid(input, *member);
  }
  if (searched) show_guids(model);
}

void mark_woken_clients(const StageInput& input, const Census& census, StageModel& model) {
  for (const std::string& id : notified_by_last_release(input)) {
    const Member* member = member_named(census, id);
    const auto column = std::find_if(model.columns.begin(), model.columns.end(),
                                     [&](const ColumnView& view) { return view.client.id == id; });
    if (member != nullptr && column != model.columns.end()) {
      column->client.wake = wake_of(input, *member, column->client);
    }
  }
}

}  // namespace lockstep::scene
