#include "scene/stage/stage_model.h"

#include <algorithm>
#include <set>

#include "i18n/messages.h"
#include "recipes/traits.h"
#include "scenario/locks.h"
#include "scene/stage/fold.h"
#include "scene/stage/stage_census.h"
#include "scene/stage/stage_data_node.h"
#include "scene/stage/stage_resources.h"
#include "scene/stage/stage_focus.h"
#include "scene/stage/stage_history.h"
#include "scene/stage/stage_queue_marks.h"
#include "scene/stage/stage_views.h"
#include "trace/time_math.h"

namespace lockstep::scene {
namespace {

/// Members to show, the most important first, as places in `order`.
std::vector<int64_t> wanted_of(const Census& census, const std::vector<size_t>& order, const std::string& chosen) {
  std::vector<int64_t> wanted;
  std::vector<int64_t> dangerous;
  int64_t chosen_at = -1;
  for (size_t i = 0; i < order.size(); ++i) {
    const Member& member = census.members[order[i]];
    if (member.id == chosen) chosen_at = static_cast<int64_t>(i);
    if (member.dangerous) dangerous.push_back(static_cast<int64_t>(i));
  }
  if (chosen_at >= 0) wanted.push_back(chosen_at);
  if (!dangerous.empty()) wanted.push_back(dangerous.front());
  wanted.push_back(0);
  if (chosen_at >= 0) wanted.insert(wanted.end(), {chosen_at - 1, chosen_at + 1});
  wanted.push_back(static_cast<int64_t>(order.size()) - 1);
  wanted.insert(wanted.end(), dangerous.begin(), dangerous.end());
  return wanted;
}

FoldView folded_of(const Census& census, const std::vector<size_t>& order, const FoldItem& item) {
  FoldView view{.count = item.count};
  for (int64_t i = item.first; i < item.first + item.count; ++i) {
    const Member& member = census.members[order[static_cast<size_t>(i)]];
    if (member.dangerous) ++view.dangerous;
    if (member.row->belief == recipes::Belief::kWaiting) ++view.waiting;
  }
  return view;
}

struct Columns {
  std::vector<ColumnView> views;
  std::vector<size_t> of_member;  ///< by index in the census: its column, or the count's
};

Columns columns_of(const StageInput& input, const Census& census, const ColumnRoom& room) {
  std::vector<size_t> order(census.members.size());
  for (size_t i = 0; i < order.size(); ++i) order[i] = i;
  const auto count = static_cast<int64_t>(order.size());
  const bool shows_all = input.unfolded || order.size() <= kUnfoldedClientsMax;
  const bool folds = !shows_all && static_cast<float>(count) * room.client > room.all;
  if (folds) order = census.in_queue_order;
  const float all = shows_all ? static_cast<float>(count + 1) * room.client : room.all;
  const FoldRoom fold_room{.all = all, .shown = room.client, .folded = room.folded};
  Columns columns;
  columns.of_member.resize(order.size());
  const std::string focused(focused_client(input.focus));
  const std::string& subject = focused.empty() ? input.chosen : focused;
  const std::vector<int64_t> wanted = folds ? wanted_of(census, order, subject) : std::vector<int64_t>();
  for (const FoldItem& item : fold(count, wanted, fold_room)) {
    ColumnView view{.folded = item.folded};
    if (item.folded) {
      view.fold = folded_of(census, order, item);
    } else {
      view.client = client_view(input, census, census.members[order[static_cast<size_t>(item.first)]]);
    }
    for (int64_t i = item.first; i < item.first + item.count; ++i) {
      columns.of_member[order[static_cast<size_t>(i)]] = columns.views.size();
    }
    columns.views.push_back(std::move(view));
  }
  return columns;
}

/// Finds the columns of shown clients, and of none else: most rows of a large snapshot are about others.
class ShownClients {
 public:
  explicit ShownClients(const std::vector<ColumnView>& columns) {
    for (size_t i = 0; i < columns.size(); ++i) {
      if (!columns[i].folded) by_id_.emplace_back(columns[i].client.id, i);
    }
    std::sort(by_id_.begin(), by_id_.end(), [](const auto& a, const auto& b) { return kLess(a.first, b.first); });
  }

  /// The client's column; -1 if it is not shown.
  int64_t column(std::string_view id) const {
    const auto found =
        std::lower_bound(by_id_.begin(), by_id_.end(), id,
                         [](const auto& entry, std::string_view wanted) { return kLess(entry.first, wanted); });
    return found == by_id_.end() || found->first != id ? -1 : static_cast<int64_t>(found->second);
  }

 private:
  static constexpr trace::ShorterFirst kLess = {};
  std::vector<std::pair<std::string_view, size_t>> by_id_;
};

/// The client in a session's id ("A#1").
std::string_view client_in(std::string_view session) { return session.substr(0, session.rfind('#')); }

/// Which of the column's nodes has this path; the first if none has, as in a column that is folded.
size_t node_at(const ColumnView& column, std::string_view path) {
  const std::vector<NodeView>& nodes = column.client.nodes;
  const auto found = std::find_if(nodes.begin(), nodes.end(), [&](const NodeView& node) { return node.path == path; });
  return found == nodes.end() ? 0 : static_cast<size_t>(found - nodes.begin());
}

/// The watches of shown clients; a watching node's note says the same for want of room.
std::vector<WatchView> watches_of(const StageInput& input, const Census& census, const ShownClients& shown,
                                  Columns& columns) {
  std::vector<WatchView> watches;
  for (const auto& [id, watch] : input.snapshot.watches) {
    const int64_t from = shown.column(client_in(watch.session));
    if (from < 0) continue;
    WatchView view{.from = static_cast<size_t>(from)};
    ColumnView& column = columns.views[view.from];
    // A watch belongs to a session; it is drawn from the node for whose sake it was set.
    view.from_node = node_at(column, trace::find(input.snapshot.clients, column.client.id)->node);
    if (watch.table == trace::WatchTable::kChildren || watch.path == input.scenario.lock_path) {
      if (watch.path != input.scenario.lock_path) continue;
      view.children = true;
      const bool data = watch.table == trace::WatchTable::kData;
      column.client.nodes[view.from_node].watch_note =
          i18n::message(input.language, data ? "scene.watches_data" : "scene.watches_children");
    } else {
      const Member* owner = owner_of(census, input.snapshot, watch.path);
      const int64_t place = node_place(census, zk::name_in(watch.path));
      if (!owner || place < 0) continue;
      view.to = columns.of_member[static_cast<size_t>(owner - census.members.data())];
      view.to_node = node_at(columns.views[view.to], watch.path);
      if (view.to == view.from && view.to_node == view.from_node) continue;
      NodeView& node = column.client.nodes[view.from_node];
      node.watch_note = i18n::tr(input.language, "scene.waits_behind", std::string(owner->id));
    }
    watches.push_back(view);
  }
  std::set<std::pair<size_t, size_t>> ways;
  for (const WatchView& watch : watches) {
    if (!watch.children) ways.emplace(watch.from, watch.to);
  }
  for (WatchView& watch : watches) watch.mutual = !watch.children && ways.count({watch.to, watch.from}) > 0;
  return watches;
}

/// A link's client, and whether the link leads to it.
struct LinkEnd {
  int64_t column = -1;  ///< -1: not shown
  bool to_client = false;
};

/// By the link's key, "FROM>TO".
LinkEnd end_of(const ShownClients& shown, std::string_view link) {
  const size_t sign = link.find('>');
  if (sign == std::string_view::npos) return {};
  const int64_t from = shown.column(link.substr(0, sign));
  if (from >= 0) return {from, false};
  return {shown.column(link.substr(sign + 1)), true};
}

/// A client has wires to the resource, and to the one server that it uses or tries.
bool is_drawn(const StageInput& input, const StageModel& model, const LinkEnd& end, const trace::LinkRow& link) {
  const std::string& other = end.to_client ? link.from : link.to;
  return is_resource(input, other) || other == model.columns[static_cast<size_t>(end.column)].client.server;
}

void add_messages(const StageInput& input, const ShownClients& shown, StageModel& model) {
  for (const auto& [id, message] : input.snapshot.messages) {
    const LinkEnd end = end_of(shown, message.link);
    const trace::LinkRow* link = end.column < 0 ? nullptr : trace::find(input.snapshot.links, message.link);
    if (!link) continue;
    if (!is_drawn(input, model, end, *link)) continue;
    MessageView view = message_view(input, id, message, *link);
    view.column = static_cast<size_t>(end.column);
    view.number = model.columns[view.column].client.number;
    view.to_client = end.to_client;
    model.messages.push_back(std::move(view));
  }
}

void add_blocks(const StageInput& input, const ShownClients& shown, StageModel& model) {
  for (const auto& [id, link] : input.snapshot.links) {
    if (!link.cut && !link.held) continue;
    const LinkEnd end = end_of(shown, id);
    if (end.column < 0) continue;
    if (!is_drawn(input, model, end, link)) continue;
    const ClientView& client = model.columns[static_cast<size_t>(end.column)].client;
    model.blocks.push_back({.link = id,
                            .column = static_cast<size_t>(end.column),
                            .client = client.id,
                            .number = client.number,
                            .to_client = end.to_client,
                            .with_resource = is_resource(input, end.to_client ? link.from : link.to),
                            .text = std::string(i18n::message(input.language, link.cut ? "scene.cut" : "scene.held")),
                            .cut = link.cut});
  }
}

/// A notification is in flight for milliseconds only, so its wire stays marked a little longer.
void add_fired_watches(const StageInput& input, const ShownClients& shown, StageModel& model) {
  const trace::Counters& counters = input.snapshot.counters;
  if (counters.watch_events > 0)
    model.notifications = i18n::tr(input.language, "scene.notifications", counters.watch_events);
  // In an ensemble this counter misses the watches that fire on followers.
  if (counters.woken_by_last_release > 1 && input.snapshot.servers.size() == 1)
    add_part(model.notifications, i18n::tr(input.language, "scene.notifications_last", counters.woken_by_last_release));
  if (input.history == nullptr || input.snapshot.clients.size() > kUnfoldedClientsMax) return;
  constexpr TimeUs kMarkedFor = 250 * kMillisecond;
  const trace::Trace& history = *input.history;
  const int64_t first = std::max<int64_t>(counters.last_release, 0);
  for (int64_t i = history.index_at(input.snapshot.time_us); i >= first; --i) {
    if (trace::between(history.time_at(i), now_of(input)) > kMarkedFor) break;
    if (history.kind_at(i) != trace::EventKind::kWatchFired) continue;
    const trace::Event event = history.event(i);
    const int64_t column = shown.column(event.data.peer);
    if (column < 0 || (input.event != nullptr && event.cause > input.event->index)) continue;
    if (has_acted_on(input, event)) continue;
    ClientView& client = model.columns[static_cast<size_t>(column)].client;
    if (client.fired_watch.empty()) client.fired_watch = event.data.what + " " + event.data.path;
    if (client.danger == trace::Danger::kBehind && !client.chip.empty())
      client.chip = i18n::message(input.language, "scene.out_of_date");
  }
}

/// How many numbered nodes stand in nobody's column: persistent ones whose creator has forgotten them, and strangers'.
size_t nobodys_nodes(const StageInput& input, const Census& census) {
  const trace::Truth& truth = census.truth;
  const size_t owned = truth.places.size() + truth.more_places.size();
  if (truth.queue.size() == owned) return 0;
  std::set<std::string_view> remembered;
  for (const Member& member : census.members) {
    const trace::ZnodeRow* node = trace::find(input.snapshot.znodes, member.row->node);
    const bool queued = node != nullptr && zk::parent_of(member.row->node) == input.scenario.lock_path &&
                        node_place(census, zk::name_in(member.row->node)) >= 0;
    if (queued && node->owner.empty()) remembered.insert(member.row->node);
  }
  return truth.queue.size() - owned - remembered.size();
}

/// What is in the lock's directory, or in the node that everybody follows.
std::string directory_note(const StageInput& input, const Census& census) {
  const trace::Truth& truth = census.truth;
  if (truth.by_redis) return {};
  const trace::ZnodeRow* node = trace::find(input.snapshot.znodes, input.scenario.lock_path);
  if (node == nullptr) return std::string(i18n::message(input.language, "scene.no_directory"));
  const bool counts = any_client(input.scenario, &recipes::Traits::counts_permits);
  if (!counts && !node->data.empty())
    return i18n::tr(input.language, "scene.data_version", node->data, std::to_string(node->stat.version));
  std::string note;
  if (counts) note = i18n::tr(input.language, "scene.permits", std::to_string(truth.permits));
  add_part(note, i18n::tr(input.language, "scene.children", std::to_string(node->stat.num_children)));
  const size_t nobodys = nobodys_nodes(input, census);
  if (nobodys > 0) add_part(note, i18n::tr(input.language, "scene.strangers", std::to_string(nobodys)));
  return note;
}

}  // namespace

StageModel model_of(const StageInput& input, const ColumnRoom& room) {
  const Census census = census_of(input.snapshot, input.scenario);
  Columns columns = columns_of(input, census, room);
  const ShownClients shown(columns.views);
  StageModel model;
  model.hidden = input.hidden;
  const bool has_one_queue = !scenario::has_own_locks(input.scenario);
  if (has_one_queue && !input.hidden.watches) model.watches = watches_of(input, census, shown, columns);
  model.columns = std::move(columns.views);
  add_messages(input, shown, model);
  add_blocks(input, shown, model);
  if (!input.hidden.watches) add_fired_watches(input, shown, model);
  if (!input.hidden.watches) mark_woken_clients(input, census, model);
  mark_queue(input, census, model);
  const auto by_column = [](const auto& a, const auto& b) { return a.column < b.column; };
  std::stable_sort(model.messages.begin(), model.messages.end(), by_column);
  std::stable_sort(model.blocks.begin(), model.blocks.end(), by_column);
  for (const auto& [id, server] : input.snapshot.servers) {
    model.servers.push_back(server_view(input, id, server));
  }
  add_ensemble(input, census, model);
  model.focused_link = focused_row(input, "/links/");
  if (has_one_queue) model.directory = input.scenario.lock_path;
  if (has_one_queue) model.directory_note = directory_note(input, census);
  add_data_node(input, census, model);
  model.notification_count = input.snapshot.counters.watch_events;
  model.by_redis = census.truth.by_redis;
  model.ledger = ledger_view(input, census);
  label_resource_messages(input, model);
  add_redis_view(input, census, model);
  return model;
}

}  // namespace lockstep::scene
