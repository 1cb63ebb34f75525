// Watch arrows, from a waiting client's node to the node or directory that it watches.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "i18n/messages.h"
#include "scene/stage/stage_bands.h"

namespace lockstep::scene {
namespace {

size_t columns_spanned(const WatchView& watch) {
  return watch.children ? 0 : std::max(watch.from, watch.to) - std::min(watch.from, watch.to);
}

/// Compact columns have no room for an arrow between them.
bool is_beside(const Band& band, const WatchView& watch) { return !band.layout.narrow && columns_spanned(watch) == 1; }

Stroke watch_stroke(const Band& band, const WatchView& watch) {
  if (watch.leftover) return {ink(Role::kTextDim, 0.6f), 0.08f * band.layout.sizes.u, LineStyle::kDashed};
  return {hue(band.model.columns[watch.from].client.number), 0.1f * band.layout.sizes.u};
}

/// How high an end of an arrow lies: at the node's own line if there are several; -1: anywhere at the node.
float height_at(const Band& band, size_t column, size_t node) {
  const StageLayout& layout = band.layout;
  const size_t nodes = band.model.columns[column].client.nodes.size();
  if (nodes < 2) return -1;
  return node_line_rect(layout.sizes, {0, layout.node_y, 0, layout.node_h}, nodes, node).center().y;
}

/// A straight arrow between neighbours; returns where a word for it has room: in the middle, or above the arrow if that is
/// there.
float draw_watch_beside(Canvas& canvas, const Band& band, const WatchView& watch) {
  const Sizes& s = band.layout.sizes;
  const ColumnPlace& from = band.layout.columns[watch.from];
  const ColumnPlace& to = band.layout.columns[watch.to];
  const bool leftwards = watch.to < watch.from;
  const float gap = 0.25f * s.u;
  const float start = leftwards ? from.node_x - gap : from.node_x + from.node_w + gap;
  const float end = leftwards ? to.node_x + to.node_w + gap : to.node_x - gap;
  const float apart = watch.mutual ? (leftwards ? -0.25f : 0.25f) : 0;
  const float middle = band.layout.node_y + 0.5f * band.layout.node_h;
  float from_y = height_at(band, watch.from, watch.from_node);
  float to_y = height_at(band, watch.to, watch.to_node);
  if (from_y < 0) from_y = to_y < 0 ? middle + apart * band.layout.node_h : to_y;
  if (to_y < 0) to_y = from_y;
  canvas.line({start, from_y}, {end, to_y}, watch_stroke(band, watch), std::min(0.8f * s.u, std::abs(end - start)));
  const float above = std::min(from_y, to_y);
  const bool clear = above > middle + s.small_h / 2 || std::max(from_y, to_y) < middle - s.small_h / 2;
  return clear ? middle - s.small_h / 2 : above - s.small_h - 0.1f * s.u;
}

/// One word over all arrows between two neighbours. False if there is no room for it.
bool label_watches(Canvas& canvas, const Band& band, size_t left, float y) {
  const Sizes& s = band.layout.sizes;
  const ColumnPlace& before = band.layout.columns[left];
  const float x = before.node_x + before.node_w + 0.25f * s.u;
  const float room = band.layout.columns[left + 1].node_x - 0.25f * s.u - x;
  const std::string_view label = i18n::message(band.language, "scene.watches");
  if (canvas.width(label, s.small) + 1.2f * s.u > room) return false;
  canvas.text({x, y, room, s.small_h}, label, {.size = s.small, .ink = ink(Role::kTextDim), .align = Align::kCenter});
  return true;
}

/// From one of a client's nodes to another of its own: it waits for itself.
void draw_watch_within(Canvas& canvas, const Band& band, const WatchView& watch) {
  const Sizes& s = band.layout.sizes;
  const float left = band.layout.columns[watch.from].node_x;
  const float from = height_at(band, watch.from, watch.from_node);
  const float to = height_at(band, watch.from, watch.to_node);
  canvas.path({{left, from}, {left - 0.8f * s.u, from}, {left - 0.8f * s.u, to}, {left, to}}, watch_stroke(band, watch),
              0.2f * s.u, 0.5f * s.u);
}

/// At the top of the watcher's node, or of the label that stands in for a node.
float arrow_start_y(const Band& band, const WatchView& watch) {
  const StageLayout& layout = band.layout;
  const bool has_node = band.model.columns[watch.from].client.nodes.front().kind != NodeView::Kind::kNone;
  return layout.node_y + (has_node ? -0.1f * layout.sizes.u : (layout.node_h - layout.sizes.small_h) / 2);
}

/// Assigns each arrow that passes over nodes the lowest lane in which it meets no other, shortest arrows first.
std::map<const WatchView*, size_t> watch_lanes(const Band& band) {
  std::vector<const WatchView*> arrows;
  for (const WatchView& watch : band.model.watches) {
    if (columns_spanned(watch) > 0 && !is_beside(band, watch)) arrows.push_back(&watch);
  }
  std::stable_sort(arrows.begin(), arrows.end(),
                   [](const WatchView* a, const WatchView* b) { return columns_spanned(*a) < columns_spanned(*b); });
  std::map<const WatchView*, size_t> lanes;
  std::vector<std::vector<bool>> taken;  // by lane, then by the gap after a column
  for (const WatchView* arrow : arrows) {
    const auto first = static_cast<std::ptrdiff_t>(std::min(arrow->from, arrow->to));
    const auto last = static_cast<std::ptrdiff_t>(std::max(arrow->from, arrow->to));
    auto lane = std::find_if(taken.begin(), taken.end(), [&](const std::vector<bool>& gaps) {
      return std::find(gaps.begin() + first, gaps.begin() + last, true) == gaps.begin() + last;
    });
    if (lane == taken.end()) lane = taken.emplace(lane, band.model.columns.size(), false);
    std::fill(lane->begin() + first, lane->begin() + last, true);
    lanes[arrow] = static_cast<size_t>(lane - taken.begin());
  }
  return lanes;
}

/// Higher arrows land farther along the node, so that a herd's arrows nest without crossing. `level` is 0 to 1.
void draw_watch_over(Canvas& canvas, const Band& band, const WatchView& watch, float level) {
  const StageLayout& layout = band.layout;
  const float u = layout.sizes.u;
  const auto along = [&](size_t column, float part) {
    const ColumnPlace& place = layout.columns[column];
    return place.node_x + place.node_w * (watch.to < watch.from ? part : 1 - part);
  };
  const float lowest = std::min(0.9f * u, std::max(0.5f * u, 0.45f * layout.lanes_h));
  const float y = layout.node_y - lowest - level * (layout.lanes_h - lowest);
  const float from = along(watch.from, 0.18f);
  const float to = along(watch.to, 0.88f - 0.58f * level);
  const float top = layout.node_y - 0.1f * u;
  canvas.path({{from, arrow_start_y(band, watch)}, {from, y}, {to, y}, {to, top}}, watch_stroke(band, watch), 0.3f * u,
              0.65f * lowest);
}

/// Points to the directory's path, or just upwards if an ensemble's servers are in between.
void draw_directory_watch(Canvas& canvas, const Band& band, const WatchView& watch, float path_x) {
  const StageLayout& layout = band.layout;
  const Sizes& s = layout.sizes;
  const ColumnPlace& place = layout.columns[watch.from];
  const Point from = {place.node_x + place.node_w / 2, arrow_start_y(band, watch)};
  const float share = static_cast<float>(watch.from) / static_cast<float>(layout.columns.size());
  const float x = layout.servers.h > 0 ? from.x : path_x + (0.5f + 6 * share) * s.u;
  const float top = layout.lanes_y - 0.2f * s.u;
  if (std::abs(x - from.x) < s.u) {
    canvas.line(from, {from.x, top}, watch_stroke(band, watch), 0.5f * s.u);
    return;
  }
  const float y = top + 0.7f * s.u + (x < from.x ? 1 - share : share) * (layout.lanes_h - 0.8f * s.u);
  canvas.path({from, {from.x, y}, {x, y}, {x, top}}, watch_stroke(band, watch), 0.2f * s.u, 0.5f * s.u);
}

}  // namespace

std::vector<bool> draw_watches(Canvas& canvas, const Band& band, float path_x) {
  std::vector<bool> unsaid(band.model.columns.size());
  const std::map<const WatchView*, size_t> lanes = watch_lanes(band);
  size_t top_lane = 0;
  for (const auto& [watch, lane] : lanes) top_lane = std::max(top_lane, lane);
  std::map<size_t, float> words;  // where those for the arrows between two neighbours stand, by the left one
  for (const WatchView& watch : band.model.watches) {
    if (watch.children) {
      draw_directory_watch(canvas, band, watch, path_x);
      unsaid[watch.from] = true;
    } else if (watch.from == watch.to) {
      draw_watch_within(canvas, band, watch);
    } else if (is_beside(band, watch)) {
      const float y = draw_watch_beside(canvas, band, watch);
      const auto [found, first] = words.try_emplace(std::min(watch.from, watch.to), y);
      found->second = std::min(found->second, y);
    } else {
      const auto lane = static_cast<float>(lanes.at(&watch));
      draw_watch_over(canvas, band, watch, top_lane == 0 ? 0.4f : lane / static_cast<float>(top_lane));
      unsaid[watch.from] = true;
    }
  }
  std::set<size_t> wordless;
  for (const auto& [left, y] : words) {
    if (!label_watches(canvas, band, left, y)) wordless.insert(left);
  }
  for (const WatchView& watch : band.model.watches) {
    if (is_beside(band, watch) && wordless.count(std::min(watch.from, watch.to)) > 0) unsaid[watch.from] = true;
  }
  return unsaid;
}

}  // namespace lockstep::scene
