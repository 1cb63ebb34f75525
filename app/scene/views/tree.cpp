// The znodes as a tree.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "scene/views/znodes.h"
#include "trace/formats/text.h"

namespace lockstep::views {
namespace {

std::vector<std::string> tree_paths(const Sheet& sheet, const std::vector<QueueNode>& queue) {
  const trace::Snapshot& snapshot = sheet.moment.snapshot;
  const std::string& lock = sheet.moment.run.lock_path();
  std::vector<std::string> paths;
  const auto add_with_parents = [&](std::string path) {
    for (; path.starts_with('/'); path.erase(path.rfind('/'))) paths.push_back(path);
  };
  for (const auto& [path, row] : snapshot.znodes) {
    if (path != "/" && !path.starts_with("/zookeeper") &&
        (sheet.shown.has("/znodes") || names_znode(sheet.shown, path)))
      add_with_parents(path);
  }
  // A live run reports the lock's parents only with its first event.
  if (snapshot.znodes.empty() || !queue.empty()) add_with_parents(lock);
  const auto with_slash_first = [](std::string path) {
    std::replace(path.begin(), path.end(), '/', '\1');
    return path;
  };
  std::sort(paths.begin(), paths.end(),
            [&](const auto& one, const auto& other) { return with_slash_first(one) < with_slash_first(other); });
  paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
  for (const QueueNode& node : queue) std::erase(paths, node.path);
  auto after = std::find(paths.begin(), paths.end(), lock);
  for (const QueueNode& node : queue) after = paths.insert(after + 1, node.path);
  return paths;
}

}  // namespace

PlateList tree_list(const Sheet& sheet, const ShownQueue& queue) {
  PlateList list;
  for (const std::string& path : tree_paths(sheet, queue.nodes)) {
    const auto depth = static_cast<int>(std::count(path.begin(), path.end(), '/') - 1);
    const auto node =
        std::find_if(queue.nodes.begin(), queue.nodes.end(), [&](const QueueNode& one) { return one.path == path; });
    Plate plate = znode_plate(sheet, path, (depth == 0 ? "/" : "") + trace::short_name(path));
    if (node != queue.nodes.end()) {
      plate = node_plate(sheet, *node, NodePlace::kApart);
      plate.parts = field_plates(sheet, path);
    }
    plate.align = scene::Align::kLeft;
    plate.has_parts_beside = true;
    plate.hugs = true;
    list.entries.push_back({std::move(plate), depth});
  }
  return list;
}

}  // namespace lockstep::views
