#include "scene/views/rows.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "base/utf8.h"
#include "scenario/locks.h"
#include "scene/locks/lock_grid.h"
#include "scene/views/client_card.h"
#include "scene/views/layout.h"
#include "scene/views/parts.h"
#include "trace/facts.h"

namespace lockstep::views {
namespace {

using scene::Role;

/// A row with the number of the node that decides its place; empty if none does.
struct NumberedRow {
  Row row;
  std::string number = {};
};

bool comes_before(const std::string& number, const std::string& other) { return trace::ShorterFirst()(number, other); }

/// The node that the client's row has: the one that it knows of, or else its newest. nullptr if none is shown.
const QueueNode* node_in_row(const Sheet& sheet, const ShownQueue& queue, const std::string& client) {
  const std::string& known = sheet.moment.snapshot.clients.at(client).node;
  const QueueNode* found = nullptr;
  for (const QueueNode& node : queue.nodes) {
    if (node.client != client) continue;
    if (node.path == known && !node.deleted) return &node;
    if (found == nullptr || found->deleted || !node.deleted) found = &node;
  }
  return found;
}

/// The rows that have a number take each other's places. A client that has never queued stays where it is.
void sort_numbered(std::vector<NumberedRow>& rows) {
  std::vector<NumberedRow> numbered;
  std::copy_if(rows.begin(), rows.end(), std::back_inserter(numbered),
               [](const auto& one) { return !one.number.empty(); });
  std::stable_sort(numbered.begin(), numbered.end(),
                   [](const auto& one, const auto& other) { return comes_before(one.number, other.number); });
  auto next = numbered.begin();
  for (NumberedRow& row : rows) {
    if (!row.number.empty()) row = std::move(*next++);
  }
}

/// A client that is not in `order` goes last.
void sort_as_held(std::vector<NumberedRow>& rows, const std::vector<std::string>& order) {
  const auto place_of = [&](const NumberedRow& one) { return std::find(order.begin(), order.end(), one.row.client); };
  std::stable_sort(rows.begin(), rows.end(),
                   [&](const auto& one, const auto& other) { return place_of(one) < place_of(other); });
}

/// After the last row that has a lower number.
void insert_numbered(std::vector<NumberedRow>& rows, NumberedRow row) {
  const auto before = std::find_if(rows.rbegin(), rows.rend(), [&](const NumberedRow& other) {
    return !other.number.empty() && comes_before(other.number, row.number);
  });
  rows.insert(before.base(), std::move(row));
}

std::vector<Row> shown_client_rows(const Sheet& sheet) {
  std::vector<Row> rows;
  for (const std::string& client : shown_clients(sheet)) {
    if (sheet.moment.snapshot.clients.contains(client))
      rows.push_back({.client = client, .card = {card_plate(sheet, client)}});
  }
  return rows;
}

/// The name without the beginning that all of them have: "…2" for "product-2".
std::string distinct_end(const std::vector<std::string>& names, size_t index) {
  const std::string& name = names[index];
  size_t shared = name.size() - 1;
  for (const std::string& other : names) {
    const auto differs = std::mismatch(name.begin(), name.end(), other.begin(), other.end()).first;
    if (other != name) shared = std::min(shared, static_cast<size_t>(differs - name.begin()));
  }
  shared = floor_character_boundary(name, shared);
  return shared > 1 && names.size() > 1 ? "…" + name.substr(shared) : name;
}

Plate lock_node_plate(const Sheet& sheet, const locks::Node& node, size_t columns) {
  const std::string client = "/clients/" + node.client;
  std::string words = node.holds ? sheet.say("picture.node.holder") : sheet.say("picture.grid.place", node.place + 1);
  // The grid decides, and not each node's own room, so that all nodes of a picture have the same form.
  constexpr size_t kWordedLocksMax = 2;
  const bool is_numbered = !sheet.is_wide() || columns > kWordedLocksMax;
  if (is_numbered) words = "#" + std::to_string(node.place + 1);
  Line line = {text_span(words, Role::kTextDim, Type::kSmall)};
  if (node.holds) {
    line = {icon_span(scene::Glyph::kLock, sheet.hue(node.client)), text_span(words, Role::kText, Type::kSmallBold)};
  }
  Plate plate = {.id = region_id(ThingKind::kZnode, node.path),
                 .pointers = {client + "/node", client + "/place"},
                 .frame = node_frame(sheet.hue(node.client), node.holds),
                 .lines = {line},
                 .align = scene::Align::kCenter};
  // A column that is only as wide as a number would put the holder's icon on a line of its own.
  constexpr float kNumberedNodeEm = 5;
  if (is_numbered) plate.natural_width = kNumberedNodeEm * sheet.u;
  return plate;
}

}  // namespace

std::vector<Row> client_rows(const Sheet& sheet) {
  std::vector<Row> rows = shown_client_rows(sheet);
  if (!sheet.shown.folded.empty())
    rows.push_back({.card = {folded_clients_plate(sheet, sheet.shown.folded.size(), 0)}});
  return rows;
}

std::vector<Row> queue_rows(const Sheet& sheet, const ShownQueue& queue, const ShownWatches& watches) {
  std::vector<NumberedRow> rows;
  std::vector<const QueueNode*> placed;
  for (Row& row : shown_client_rows(sheet)) {
    const QueueNode* node = node_in_row(sheet, queue, row.client);
    row.nodes.resize(1);
    std::string path;
    if (node != nullptr) {
      const auto words = watches.words.find(row.client);
      row.nodes[0] = {
          node_plate(sheet, *node, NodePlace::kInOwnersRow, words == watches.words.end() ? "" : words->second)};
      placed.push_back(node);
      path = node->path;
    } else if (std::string last = last_node_of(sheet, row.client); !sheet.moment.snapshot.znodes.contains(last)) {
      path = std::move(last);  // The place of a node that is only hidden could give an answer away.
    }
    rows.push_back({std::move(row), node_number(path)});
  }
  sort_numbered(rows);
  if (sheet.look.shared.running) sort_as_held(rows, sheet.look.shared.running->held_rows);
  for (const QueueNode& node : queue.nodes) {
    if (std::find(placed.begin(), placed.end(), &node) == placed.end())
      insert_numbered(rows, {{.nodes = {{node_plate(sheet, node, NodePlace::kApart)}}}, node_number(node.path)});
  }
  size_t folded = sheet.shown.folded.size();
  size_t stacks = 0;
  for (const QueueFold& fold : queue.folds) {
    Row row = {.nodes = {{folded_nodes_plate(sheet, fold)}}};
    const size_t count = std::min(folded, fold.paths.size());
    if (count > 0) row.card = {folded_clients_plate(sheet, count, stacks++)};
    folded -= count;
    insert_numbered(rows, {std::move(row), node_number(fold.paths.front())});
  }
  if (folded > 0) rows.push_back({{.nodes = {{}}, .card = {folded_clients_plate(sheet, folded, stacks)}}});
  std::vector<Row> sorted;
  sorted.reserve(rows.size());
  for (NumberedRow& one : rows) sorted.push_back(std::move(one.row));
  return sorted;
}

std::vector<Row> lock_rows(const Sheet& sheet, Service& service) {
  const std::vector<std::string> paths = scenario::locks_of(sheet.scenario());
  std::vector<Row> rows = client_rows(sheet);
  rows.insert(rows.begin(), Row{.is_heading = true});
  service.locks = paths.size();
  for (Row& row : rows) row.nodes.resize(paths.size());
  std::vector<std::string> names;
  names.reserve(paths.size());
  for (const std::string& path : paths) names.push_back(locks::name_of(sheet.scenario(), path));
  const bool is_folded = sheet.densities.width == Density::kFolded;
  const bool marks_deadlock = sheet.shown.has("/facts/deadlocked");
  for (size_t lock = 0; lock < paths.size(); ++lock) {
    rows.front().nodes[lock] = {
        {.id = region_id(ThingKind::kLockRow, paths[lock]),
         .lines = {{text_span(names[lock], Role::kText, Type::kMono, is_folded ? distinct_end(names, lock) : "")}},
         .align = scene::Align::kCenter}};
    std::map<Row*, QueueFold> folds;  // of a client that leaves nodes behind
    for (const locks::Node& node : locks::nodes_of(sheet.moment.snapshot, sheet.scenario(), paths[lock])) {
      const auto row =
          std::find_if(rows.begin(), rows.end(), [&](const Row& one) { return one.client == node.client; });
      if (row == rows.end() || !sheet.shown.has_node(node.client)) continue;
      // Its second node is drawn if it waits for itself.
      if (!row->nodes[lock].empty() && (!node.is_circular || row->nodes[lock].size() > 1)) {
        folds[&*row].paths.push_back(node.path);
        continue;
      }
      row->nodes[lock].push_back(lock_node_plate(sheet, node, paths.size()));
      const bool is_red = marks_deadlock && node.is_circular;
      row->is_deadlocked = row->is_deadlocked || is_red;
      if (node.ahead.empty() || !sheet.shown.has_watch(node.client)) continue;
      service.watches.push_back({region_id(ThingKind::kWatch, node.client),
                                 node.client,
                                 region_id(ThingKind::kZnode, node.path),
                                 region_id(ThingKind::kZnode, node.ahead),
                                 is_red ? ink_of(Role::kDanger) : sheet.hue(node.client),
                                 is_red ? kMarkEm : kWireEm,
                                 scene::LineStyle::kSolid,
                                 {"/clients/" + node.client + "/waits_for"}});
    }
    for (auto& [row, fold] : folds) {
      fold.place = lock * rows.size() + static_cast<size_t>(row - rows.data());
      row->nodes[lock].push_back(folded_nodes_plate(sheet, fold));
    }
  }
  return rows;
}

}  // namespace lockstep::views
