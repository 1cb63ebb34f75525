// The znodes as a tree, and the shown clients beside it.
#include <algorithm>
#include <string>
#include <vector>

#include "scene/views/parts.h"
#include "trace/conditions.h"

namespace lockstep::views {
namespace {

std::string pointer_of_znode(const std::string& path) {
  std::string pointer = "/znodes/";
  for (const char c : path) pointer += c == '/' ? "~1" : c == '~' ? "~0" : std::string(1, c);
  return pointer;
}

/// The shown fields of a node, such as its version, at its right.
void add_node_fields(Sheet& sheet, const std::string& path, scene::Rect node) {
  float x = node.right() + 0.5F * sheet.u;
  for (const std::string& pointer : sheet.shown.pointers) {
    if (!pointer.starts_with(pointer_of_znode(path) + "/")) continue;
    const scenario::Value value = trace::value_at(sheet.moment.snapshot, sheet.moment.run.lock_path(), pointer);
    const std::string words = pointer.substr(pointer.rfind('/') + 1) + " " + trace::to_text(value);
    const scene::Rect rect = {x, node.y, sheet.width(words, sheet.small) + sheet.u, node.h};
    sheet.add("field" + pointer, rect, {pointer}, [&](scene::Canvas& canvas) {
      draw_pill(sheet, canvas, rect.center(), words, ink_of(scene::Role::kAccent));
    });
    x = rect.right() + 0.4F * sheet.u;
  }
}

}  // namespace

void draw_tree_view(Sheet& sheet) {
  using scene::Role;
  const float u = sheet.u;
  const float wide = std::min(sheet.look.size.w - 2 * u, 38 * u);
  const float card = std::min(12 * u, 0.3F * wide);
  const scene::Rect box = sheet.row((sheet.look.size.w - wide) / 2, 0.58F * wide, 0, 19.2F);
  add_zookeeper(sheet, box, {"/znodes"});

  const std::vector<QueueNode> queue = shown_queue(sheet);
  std::vector<std::string> paths;  // parents before their children, and a queue in its order
  for (const auto& [path, row] : sheet.moment.snapshot.znodes) {
    const bool is_queued = path.starts_with(sheet.moment.run.lock_path() + "/") && !row.owner.empty();
    if (path != "/" && !path.starts_with("/zookeeper") && !is_queued) paths.push_back(path);
  }
  if (sheet.moment.snapshot.znodes.empty()) {  // A live run reports the lock's parents only with its first event.
    for (std::string path = sheet.moment.run.lock_path(); path.starts_with('/'); path.erase(path.rfind('/')))
      paths.push_back(path);
  }
  std::sort(paths.begin(), paths.end());
  auto after = std::find(paths.begin(), paths.end(), sheet.moment.run.lock_path());
  for (const QueueNode& node : queue) after = paths.insert(after == paths.end() ? after : after + 1, node.path);

  float top = 2.4F;
  for (const std::string& path : paths) {
    const auto depth = static_cast<float>(std::count(path.begin(), path.end(), '/') - 1);
    const auto node = std::find_if(queue.begin(), queue.end(), [&](const QueueNode& one) { return one.path == path; });
    const std::string name = (depth == 0 ? "/" : "") + std::string(zk::name_in(path));
    const bool is_queued = node != queue.end();
    const scene::Rect rect =
        sheet.row(box.x + (0.9F + 2.2F * depth) * u, is_queued ? 10 * u : sheet.width(name, sheet.mono) + 2.4F * u, top,
                  is_queued ? 3.3F : 2.2F);
    if (const Sprite* parent = sheet.picture.find("znode/" + path.substr(0, path.rfind('/')))) {
      const scene::Point from = {parent->rect.x + 1.1F * u, parent->rect.bottom()};
      sheet.add("band/edge" + path, rect, {}, [&](scene::Canvas& canvas) {
        canvas.path({from, {from.x, rect.center().y}, {rect.x, rect.center().y}}, {ink_of(Role::kTextDim), 0.08F * u},
                    0);
      });
    }
    if (is_queued) {
      add_node(sheet, *node, rect);
    } else {
      sheet.add("znode/" + path, rect, {pointer_of_znode(path)}, [&](scene::Canvas& canvas) {
        canvas.box(rect, 0.45F * u, ink_of(Role::kCard), {ink_of(Role::kTextDim), 0.07F * u});
        canvas.text(rect, name, centered(sheet.mono));
      });
    }
    add_node_fields(sheet, path, rect);
    top += rect.h / u + 0.7F;
  }

  const std::vector<std::string> clients = shown_clients(sheet);
  top = std::max(0.0F, 10 - 2.5F * static_cast<float>(clients.size()));
  for (const std::string& client : clients) {
    add_card(sheet, client, sheet.row(box.x + wide - card, card, top, kCardEm));
    top += 5;
  }
}

}  // namespace lockstep::views
