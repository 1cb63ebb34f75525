#include "scene/locks/lock_grid.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "i18n/messages.h"
#include "scenario/locks.h"
#include "scene/views/parts.h"
#include "trace/locks.h"
#include "trace/wait_cycle.h"

namespace lockstep::locks {
namespace {

using scene::Rect;
using scene::Role;

/// The path without the parents that all of these sorted paths have in common.
std::string distinct_part(const std::string& path, const std::vector<std::string>& paths) {
  const std::string& first = paths.front();
  const auto differs = std::mismatch(first.begin(), first.end(), paths.back().begin(), paths.back().end()).first;
  return path.substr(std::string(first.begin(), differs).rfind('/') + 1);
}

}  // namespace

std::string name_of(const scenario::Scenario& scenario, std::string_view path) {
  const std::vector<std::string> paths = scenario::locks_of(scenario);
  const auto known = std::find(paths.begin(), paths.end(), path);
  return known == paths.end() ? std::string(zk::name_in(path)) : distinct_part(*known, paths);
}

std::vector<Node> nodes_of(const trace::Snapshot& snapshot, const scenario::Scenario& scenario,
                           const std::string& lock) {
  const trace::Truth all = trace::truth_of(snapshot, scenario.lock_path);
  const trace::Truth& truth = trace::truth_for(all, lock);
  const std::vector<trace::CircularWait> cycles = trace::circular_waits(snapshot);
  std::vector<Node> nodes;
  for (size_t place = 0; truth.lock_path == lock && place < truth.queue.size(); ++place) {
    const std::string path = lock + "/" + truth.queue[place];
    const std::string id = views::client_of(snapshot.znodes.at(path).owner);
    const trace::ClientRow* client = trace::find(snapshot.clients, id);
    if (client == nullptr) continue;
    const bool holds = trace::holds_in(truth, id) && trace::place_of(truth, id) == static_cast<int64_t>(place);
    Node& node = nodes.emplace_back(Node{path, id, 0, place, holds});
    if (client->node != path) continue;
    node.ahead = trace::path_ahead(*client);
    node.is_circular = std::any_of(cycles.begin(), cycles.end(), [&](const auto& wait) { return wait.client == id; });
  }
  return nodes;
}

Grid::Grid(const trace::Snapshot& snapshot, const scenario::Scenario& scenario, Rect area, float text_px,
           const std::function<std::optional<Column>(const std::string&)>& column_of, float least_px)
    : u_(text_px), label_px_(std::max(0.86F * text_px, least_px)) {
  const std::vector<std::string> paths = scenario::locks_of(scenario);
  const float pitch = area.h / static_cast<float>(paths.size());
  constexpr float kLeastCellEm = 1.35F;  // for a lock or a number
  gap_ = std::clamp(pitch - kLeastCellEm * u_, 0.2F * pitch, 0.36F * pitch);
  for (const std::string& lock : paths) {
    const Rect row = {area.x, area.y + pitch * static_cast<float>(rows_.size()) + gap_ / 2, area.w, pitch - gap_};
    rows_.push_back({lock, distinct_part(lock, paths), row});
    const size_t first = nodes_.size();
    for (Node& node : nodes_of(snapshot, scenario, lock)) {
      const std::optional<Column> column = column_of(node.client);
      if (!column) continue;
      node.identity = column->identity;
      node.rect = {column->x, row.y, column->w, row.h};
      nodes_.push_back(std::move(node));
    }
    share_cells(first);
  }
}

/// A client can have several nodes in one queue, for example after a restart.
void Grid::share_cells(size_t first) {
  std::map<std::string, std::vector<Rect*>> cells;
  for (size_t index = first; index < nodes_.size(); ++index) cells[nodes_[index].client].push_back(&nodes_[index].rect);
  for (const auto& [client, rects] : cells) {
    for (size_t index = 0; index < rects.size(); ++index) {
      rects[index]->w /= static_cast<float>(rects.size());
      rects[index]->x += rects[index]->w * static_cast<float>(index);
    }
  }
}

void Grid::draw_row(scene::Canvas& canvas, const Row& row) const {
  const float pad = 0.3F * gap_;
  canvas.box({row.rect.x, row.rect.y - pad, row.rect.w, row.rect.h + 2 * pad}, 0.45F * u_,
             {.role = Role::kLine, .opacity = 0.35F});
  canvas.text({row.rect.x + 0.5F * u_, row.rect.y, (kNamesEm - 0.8F) * u_, row.rect.h}, row.name,
              {{scene::Font::kMono, label_px_}});
}

void Grid::draw_node(scene::Canvas& canvas, const Node& node, i18n::Language language) const {
  const scene::Ink hue = {Role::kIdentity, node.identity};
  canvas.box(node.rect, 0.4F * u_, {node.holds ? Role::kIdentityWash : Role::kCard, node.identity},
             {hue, (node.holds ? 0.14F : 0.07F) * u_});
  const scene::FontSize size = {node.holds ? scene::Font::kBold : scene::Font::kSans, label_px_};
  const std::string words =
      i18n::tr(language, node.holds ? "picture.grid.holder" : "picture.grid.queued", node.client, node.place + 1);
  const bool fits = canvas.width(words, size) + (node.holds ? 2.0F : 0.4F) * u_ <= node.rect.w;
  Rect line = node.rect;
  if (node.holds) {
    views::draw_lock(canvas, {fits ? line.x + u_ : line.center().x, line.center().y}, u_, hue);
    line.x += 1.5F * u_;
    line.w -= 1.5F * u_;
  }
  if (fits || !node.holds)
    canvas.text(line, fits ? words : "#" + std::to_string(node.place + 1), views::centered(size));
}

void Grid::draw_wait(scene::Canvas& canvas, const Node& waiter, bool marks_deadlock) const {
  const auto ahead =
      std::find_if(nodes_.begin(), nodes_.end(), [&](const Node& one) { return one.path == waiter.ahead; });
  if (ahead == nodes_.end()) return;
  if (!marks_deadlock || !waiter.is_circular) {
    return draw_arrow(canvas, waiter, *ahead, {{Role::kIdentity, waiter.identity}, 0.11F * u_});
  }
  const scene::Stroke red = {{Role::kDanger}, 0.16F * u_};
  draw_arrow(canvas, waiter, *ahead, red);
  for (const Node& next : nodes_) {
    if (next.is_circular && next.client == ahead->client && next.rect.y != ahead->rect.y) {
      draw_arrow(canvas, *ahead, next, red);
    }
  }
}

/// The two nodes are in one row or one column. The arrow goes around any node between them.
void Grid::draw_arrow(scene::Canvas& canvas, const Node& from, const Node& to, scene::Stroke stroke) const {
  const Rect& a = from.rect;
  const Rect& b = to.rect;
  const bool in_row = a.y == b.y;
  const bool is_blocked = std::any_of(nodes_.begin(), nodes_.end(), [&](const Node& other) {
    const Rect& c = other.rect;
    if (in_row) return c.y == a.y && (c.x - a.x) * (c.x - b.x) < 0;
    return other.client == from.client && (c.y - a.y) * (c.y - b.y) < 0;
  });
  const scene::Point middle = a.center();
  std::vector<scene::Point> points;
  if (in_row && (is_blocked || std::abs(a.x - b.x) < a.w + u_)) {
    const float y = a.bottom() + 0.75F * gap_;
    const float inwards = (a.x < b.x ? 0.3F : -0.3F) * a.w;
    const float end = b.center().x - inwards;
    points = {{middle.x + inwards, a.bottom()}, {middle.x + inwards, y}, {end, y}, {end, b.bottom()}};
  } else if (in_row) {
    points = {{a.x < b.x ? a.right() : a.x, middle.y}, {a.x < b.x ? b.x : b.right(), middle.y}};
  } else if (is_blocked) {
    const float x = a.x - 0.8F * u_;
    points = {{a.x, a.y + 0.2F * a.h}, {x, a.y + 0.2F * a.h}, {x, b.y + 0.2F * b.h}, {b.x, b.y + 0.2F * b.h}};
  } else {
    points = {{middle.x, a.y < b.y ? a.bottom() : a.y}, {middle.x, a.y < b.y ? b.y : b.bottom()}};
  }
  canvas.path(points, stroke, 0.2F * u_, 0.55F * u_);
}

}  // namespace lockstep::locks
