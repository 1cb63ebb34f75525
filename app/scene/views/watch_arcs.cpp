// Draws watches: as arcs in the gutter at the left of the nodes, or as curves from the sessions to a list.
#include <algorithm>
#include <cmath>

#include "scene/views/curves.h"
#include "scene/views/watches.h"

namespace lockstep::views {
namespace {

using scene::Rect;

/// A watch with the places of its ends.
struct PlacedWatch {
  const Watch* watch = nullptr;
  Rect from;  ///< has no size at a session
  Rect to;

  float distance() const { return std::abs(from.center().y - to.center().y); }
};

std::vector<PlacedWatch> placed_watches(const Sheet& sheet, const std::vector<Watch>& watches, const WatchRoom& room) {
  std::vector<PlacedWatch> placed;
  for (const Watch& watch : watches) {
    const Sprite* from = sheet.picture.find(watch.from);
    const Sprite* to = sheet.picture.find(watch.to);
    const auto session = room.sessions.find(watch.client);
    if (from == nullptr && (session == room.sessions.end() || to == nullptr)) continue;
    Rect start = from != nullptr ? from->rect : Rect{session->second.x, session->second.y, 0, 0};
    // A client that watches the node in its own row gets a loop.
    if (from == nullptr && !room.reach && to->rect.y < start.y && start.y < to->rect.bottom()) start = to->rect;
    placed.push_back({&watch, start, to != nullptr ? to->rect : start});
  }
  return placed;
}

/// The watches on one node end at different heights, so that none crosses another. With `is_nested`, the one that comes
/// from farthest away ends farthest away too. Otherwise they end in the order in which they start.
float end_height(const std::vector<PlacedWatch>& all, const PlacedWatch& one, bool is_nested) {
  constexpr float kSpreadShare = 0.9F;
  float before = 0;
  float count = 0;
  for (const PlacedWatch& other : all) {
    if (other.watch->to != one.watch->to) continue;
    ++count;
    if (is_nested ? other.from.y > one.from.y : other.from.y < one.from.y) ++before;
  }
  return one.to.center().y + kSpreadShare * one.to.h * ((before + 0.5F) / count - 0.5F);
}

/// An arc between neighbors is small, and the longest one reaches across the gutter.
Way arc_of(const Sheet& sheet, const std::vector<PlacedWatch>& all, const PlacedWatch& one, float gutter) {
  constexpr float kNeighborBulgeEm = 1.4F;
  constexpr float kWidestShare = 0.92F;
  constexpr float kNarrowestShare = 0.45F;
  constexpr float kLongRatio = 1.5F;
  constexpr float kOffCenterShare = 0.18F;
  float shortest = one.distance();
  float longest = shortest;
  size_t sharing = 0;
  for (const PlacedWatch& other : all) {
    if (other.watch->to.empty()) continue;
    shortest = std::min(shortest, other.distance());
    longest = std::max(longest, other.distance());
    if (other.watch->to == one.watch->to) ++sharing;
  }
  float bulge = std::min(kNeighborBulgeEm * sheet.u, kWidestShare * gutter);
  if (longest > kLongRatio * shortest) {
    bulge = std::lerp(std::min(bulge, kNarrowestShare * gutter), kWidestShare * gutter,
                      (one.distance() - shortest) / (longest - shortest));
  }
  // In a chain, a node's own arc leaves above the one that arrives.
  float toward = one.to.center().y < one.from.center().y ? -kOffCenterShare : kOffCenterShare;
  if (one.from == one.to) toward *= 2;
  const scene::Point start = {one.to.x, one.from.center().y + toward * one.from.h};
  const float end =
      sharing > 1 && one.from != one.to ? end_height(all, one, true) : one.to.center().y - toward * one.to.h;
  Way way = left_arc(start, {one.to.x, end}, bulge, std::min(kArrowEm * sheet.u, bulge / 2));
  way.insert(way.begin(), {one.from.w > 0 ? one.from.x : one.from.x - kRingRadiusEm * sheet.u, start.y});
  return way;
}

Way stub_of(const Sheet& sheet, Rect node, float gutter) {
  const float reach = std::min(sheet.u, gutter);
  const scene::Point start = {node.x, node.center().y};
  return {start, {start.x - reach * 0.7F, start.y}, {start.x - reach * 0.7F, node.y}};
}

Way curve_of(const Sheet& sheet, const std::vector<PlacedWatch>& all, const PlacedWatch& one, Rect reach) {
  scene::Point end = {one.to.right(), end_height(all, one, false)};
  if (std::abs(end.y - one.from.y) < one.to.h / 4) end.y = one.from.y;  // A slight bend would look like a mistake.
  const float tail = std::max(reach.x - end.x, kArrowEm * sheet.u);
  return s_curve({one.from.x - kRingRadiusEm * sheet.u, one.from.y}, end, tail);
}

float gutter_beside(const WatchRoom& room, Rect node) {
  const auto distance = [&](const Rect& gutter) { return std::abs(gutter.right() - node.x); };
  const auto nearest =
      std::min_element(room.gutters.begin(), room.gutters.end(),
                       [&](const Rect& one, const Rect& other) { return distance(one) < distance(other); });
  return nearest == room.gutters.end() ? 0 : nearest->w;
}

}  // namespace

void draw_watches(Sheet& sheet, const std::vector<Watch>& watches, const WatchRoom& room) {
  const std::vector<PlacedWatch> all = placed_watches(sheet, watches, room);
  for (const PlacedWatch& one : all) {
    const Watch& watch = *one.watch;
    const float gutter = gutter_beside(room, one.to);
    Way way;
    if (watch.to.empty()) {
      way = stub_of(sheet, one.from, gutter);
    } else {
      way = room.reach ? curve_of(sheet, all, one, *room.reach) : arc_of(sheet, all, one, gutter);
    }
    const float arrow =
        watch.to.empty() ? 0 : std::min(kArrowEm * sheet.u, std::abs(way.back().x - way[way.size() - 2].x));
    const Rect start = Rect{way.front().x, way.front().y, 0, 0}.inset(-kArrowEm * sheet.u);
    sheet.add(watch.id, start, watch.pointers, [&](scene::Canvas& canvas) {
      canvas.path(way, {watch.ink, watch.stroke_em * sheet.u, watch.style}, watch.to.empty() ? sheet.u : 0, arrow);
    });
  }
}

}  // namespace lockstep::views
