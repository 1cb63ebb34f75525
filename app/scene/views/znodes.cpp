#include "scene/views/znodes.h"

#include <algorithm>
#include <utility>

#include "trace/conditions.h"

namespace lockstep::views {
namespace {

constexpr const char* kFiredWatchSprite = "band/fired watch";

void add_named_znode(Sheet& sheet, const std::string& path, scene::Rect rect) {
  using scene::Role;
  const float u = sheet.u;
  const bool is_low = rect.h < 3 * u;
  std::vector<std::string> pointers = {pointer_of_znode(path)};
  std::string data;
  std::string fields = is_low ? path : "";
  for (const NodeField& field : shown_fields(sheet, path)) {
    pointers.push_back(field.pointer);
    if (field.pointer.ends_with("/data") && !is_low) {
      data = sheet.moment.snapshot.znodes.at(path).data;
    } else {
      fields += (fields.empty() ? "" : " · ") + field.words;
    }
  }
  const float wide = std::min(rect.w, is_low ? sheet.width(fields, sheet.small) + u : 13 * u);
  rect = {rect.center().x - wide / 2, rect.y, wide, rect.h};
  sheet.add(region_id(ThingKind::kZnode, path), rect, std::move(pointers), [&](scene::Canvas& canvas) {
    canvas.box(rect, kNodeRadiusEm * u, ink_of(Role::kCard), {ink_of(Role::kTextDim), kOutlineEm * u});
    if (is_low) return static_cast<void>(canvas.text(rect, fields, centered(sheet.small)));
    const bool is_large = rect.h > 5 * u && data.find_first_not_of("-0123456789") == std::string::npos;
    canvas.text({rect.x, rect.y + 0.05F * u, rect.w, 1.2F * u}, path, centered(sheet.mono));
    canvas.text(rect, data, centered(is_large ? sheet.large : sheet.bold));
    canvas.text({rect.x, rect.bottom() - 1.25F * u, rect.w, 1.2F * u}, fields, centered(sheet.small));
  });
}

/// The farther a watch comes (`share`, up to 1), the deeper it runs and the further left it ends, so that no two cross.
std::vector<scene::Point> way_along_queue(scene::Rect source, scene::Rect target, float share, float u) {
  if (share == 0) return {{source.x, source.center().y}, {target.right(), source.center().y}};
  const float depth = source.bottom() + (0.6F + 2.7F * share) * u;
  const float x = target.right() - target.w * share;
  return {{source.center().x, source.bottom()}, {source.center().x, depth}, {x, depth}, {x, target.bottom()}};
}

/// A node with the fields that the tree has at its right.
scene::Rect with_fields(const Sheet& sheet, scene::Rect node) {
  for (const Sprite& field : sheet.picture.sprites) {
    if (stands_for(field.id, ThingKind::kField) && node.contains({node.x, field.rect.center().y}))
      node.w = field.rect.right() - node.x;
  }
  return node;
}

std::vector<scene::Point> way_from_card(const Sheet& sheet, scene::Rect card, scene::Rect target) {
  const float u = sheet.u;
  if (sheet.shown.view == Kind::kTree) {
    return {{card.x, card.center().y}, {card.x - 2 * u, target.center().y}, {target.right(), target.center().y}};
  }
  if (card.bottom() > target.y) return {{card.right(), card.center().y}, {target.x, target.center().y}};
  const float x = card.x + 0.25F * card.w;
  const float end =
      target.w > 14 * u ? x : target.center().x + 0.7F * target.w * (x - target.center().x) / sheet.look.size.w;
  return {{x, card.bottom()}, {x, std::max(card.bottom() + 0.1F * u, target.y - 4.5F * u)}, {end, target.y}};
}

/// Below a slider, no motion shows a watch firing. So the tree keeps the last one, dashed.
bool add_fired_watch(Sheet& sheet, const std::function<scene::Rect(const std::string&)>& card_of) {
  if (sheet.shown.view != Kind::kTree || sheet.picture.find("slider/1") == nullptr) return false;
  const trace::EventData fired = sheet.last_event(trace::EventKind::kWatchFired, [](const auto&) { return true; }).data;
  const Sprite* node = sheet.picture.find(region_id(ThingKind::kZnode, fired.path));
  if (node == nullptr || !sheet.shown.has_client(fired.peer) || !sheet.shown.has_watch(fired.peer)) return false;
  const scene::Rect target = with_fields(sheet, node->rect);
  sheet.connectors.push_back({kFiredWatchSprite, fired.peer, target});
  sheet.add(kFiredWatchSprite, target, {"/clients/" + fired.peer + "/waits_for"}, [&](scene::Canvas& canvas) {
    canvas.path(way_from_card(sheet, card_of(fired.peer), target),
                {ink_of(scene::Role::kWarn), 0.11F * sheet.u, scene::LineStyle::kDashed}, 0.4F * sheet.u,
                0.55F * sheet.u);
  });
  return true;
}

/// Below a slider, the tree also says what kind its only watch is.
i18n::Key watch_legend_words(const Sheet& sheet) {
  if (sheet.picture.find(kFiredWatchSprite) != nullptr) return "picture.watch.fired";
  const auto& watches = sheet.moment.snapshot.watches;
  if (sheet.shown.view != Kind::kTree || watches.size() != 1 || sheet.picture.find("slider/1") == nullptr)
    return "picture.watch";
  return watches.begin()->second.table == trace::WatchTable::kData ? "picture.watch.data" : "picture.watch.children";
}

}  // namespace

bool names_znode(const VisibleItems& shown, const std::string& path) {
  return shown.has(pointer_of_znode(path)) || shown.has_any(pointer_of_znode(path) + "/");
}

std::vector<NodeField> shown_fields(const Sheet& sheet, const std::string& path) {
  const trace::ZnodeRow* node = trace::find(sheet.moment.snapshot.znodes, path);
  std::vector<NodeField> fields;
  for (const std::string& pointer : sheet.shown.pointers) {
    if (node == nullptr || !pointer.starts_with(pointer_of_znode(path) + "/")) continue;
    std::string words = pointer.substr(pointer.rfind('/') + 1);
    if (words == "counter") {  // cversion counts creates and deletes, and the counter only creates.
      const int64_t changes = static_cast<uint32_t>(node->stat.cversion);
      words = sheet.say("picture.node.counter", (changes + node->stat.num_children) / 2);
    } else if (words == "owner") {
      words = sheet.say(node->owner.empty() ? "scene.persistent" : "scene.ephemeral");
    } else if (words == "data") {
      words = "= " + node->data;
    } else {
      words += " " + trace::to_text(trace::value_at(sheet.moment.snapshot, sheet.moment.run.lock_path(), pointer));
    }
    fields.push_back({pointer, std::move(words)});
  }
  return fields;
}

void add_named_znodes(Sheet& sheet, scene::Rect row) {
  std::vector<std::string> paths;
  for (const auto& [path, node] : sheet.moment.snapshot.znodes) {
    if (names_znode(sheet.shown, path) && sheet.picture.find(region_id(ThingKind::kZnode, path)) == nullptr)
      paths.push_back(path);
  }
  row.w /= static_cast<float>(std::max<size_t>(1, paths.size()));
  for (const std::string& path : paths) {
    add_named_znode(sheet, path, {row.x + 0.3F * sheet.u, row.y, row.w - 0.6F * sheet.u, row.h});
    row.x += row.w;
  }
}

bool add_watches(Sheet& sheet, const std::vector<QueueNode>& queue,
                 const std::function<scene::Rect(const std::string&)>& card_of) {
  const float u = sheet.u;
  bool has_all = true;
  bool has_any = false;
  for (const auto& entry : sheet.moment.snapshot.watches) {
    const trace::WatchRow& watch = entry.second;
    const std::string client = client_of(watch.session);
    if (!sheet.shown.has_watch(client)) continue;
    const auto to =
        std::find_if(queue.begin(), queue.end(), [&](const QueueNode& node) { return node.path == watch.path; });
    const auto from = std::find_if(to == queue.end() ? to : to + 1, queue.end(),
                                   [&](const QueueNode& node) { return node.client == client; });
    const Sprite* target = sheet.picture.find(region_id(ThingKind::kZnode, watch.path));
    if (target == nullptr || (from == queue.end() && !sheet.shown.has_client(client))) {
      has_all = false;
      continue;
    }
    const scene::Rect source =
        from == queue.end() ? card_of(client) : sheet.picture.find(region_id(ThingKind::kZnode, from->path))->rect;
    const float share = static_cast<float>(from - to - 1) / static_cast<float>(std::max<size_t>(4, queue.size()) - 1);
    const std::vector<scene::Point> way = from == queue.end()
                                              ? way_from_card(sheet, source, with_fields(sheet, target->rect))
                                              : way_along_queue(source, target->rect, share, u);
    std::string id = region_id(ThingKind::kWatch, client);
    if (sheet.picture.find(id) != nullptr) id += watch.path;
    if (from == queue.end()) sheet.connectors.push_back({id, client, with_fields(sheet, target->rect)});
    sheet.add(id, source, {"/clients/" + client + "/waits_for"}, [&](scene::Canvas& canvas) {
      canvas.path(way, {{scene::Role::kIdentity, sheet.identity(client)}, 0.11F * u}, 0.4F * u, 0.55F * u);
    });
    has_any = true;
  }
  if (has_all) sheet.add("band/watches", {}, {"/watches"}, [](scene::Canvas&) {});
  return has_any || add_fired_watch(sheet, card_of);
}

void add_watch_legend(Sheet& sheet, scene::Rect box, float right) {
  const float u = sheet.u;
  const std::string words = sheet.say(watch_legend_words(sheet));
  const scene::Rect rect = {box.x + 7.4F * sheet.bold.px, box.y + 0.3F * u, sheet.width(words, sheet.small) + 1.8F * u,
                            1.6F * u};
  if (rect.right() > right) return;
  sheet.add(region_id(ThingKind::kLegend), rect, {}, [&](scene::Canvas& canvas) {
    const scene::Ink ink = ink_of(scene::Role::kTextDim);
    canvas.line({rect.x + 1.4F * u, rect.center().y}, {rect.x, rect.center().y}, {ink, 0.11F * u}, 0.55F * u);
    canvas.text({rect.x + 1.8F * u, rect.y, rect.w - 1.8F * u, rect.h}, words, {sheet.small, ink});
  });
}

}  // namespace lockstep::views
