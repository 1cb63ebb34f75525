#include "scene/flex/flex.h"

#include <algorithm>
#include <numeric>

namespace lockstep::flex {
namespace {

/// Sums of floats differ by this much from the lengths that they were made of.
constexpr float kRoundingPx = 0.01F;

float gaps_of(const Node& node) {
  return node.children.empty() ? 0 : node.gap * static_cast<float>(node.children.size() - 1);
}

/// The node's width (kRow) or height, with what its children need.
Extent extent_of(const Node& node, Direction measured) {
  const bool is_along = node.direction == measured;
  float least = 0;
  float preferred = 0;
  for (const Node& child : node.children) {
    const Extent own = extent_of(child, measured);
    least = is_along ? least + own.least : std::max(least, own.least);
    preferred = is_along ? preferred + own.preferred : std::max(preferred, own.preferred);
  }
  const float around =
      2 * (measured == Direction::kRow ? node.padding.w : node.padding.h) + (is_along ? gaps_of(node) : 0);
  Extent extent = measured == Direction::kRow ? node.width : node.height;
  extent.least = std::max(extent.least, least + around);
  extent.most = std::max(extent.most, extent.least);
  extent.preferred = std::clamp(std::max(extent.preferred, preferred + around), extent.least, extent.most);
  return extent;
}

float sum_of(const std::vector<Extent>& extents, float Extent::* member) {
  return std::accumulate(extents.begin(), extents.end(), 0.0F,
                         [&](float sum, const Extent& one) { return sum + one.*member; });
}

/// Shares `spare` by weight. What one of them cannot take goes to the others.
void grow_lengths(const std::vector<Extent>& extents, float spare, std::vector<float>& lengths) {
  for (size_t round = 0; round < extents.size() && spare > kRoundingPx; ++round) {
    float weights = 0;
    for (size_t index = 0; index < extents.size(); ++index) {
      if (lengths[index] < extents[index].most) weights += extents[index].grow;
    }
    if (weights == 0) return;
    const float unit = spare / weights;
    for (size_t index = 0; index < extents.size(); ++index) {
      const float grown = std::min(extents[index].most, lengths[index] + unit * extents[index].grow);
      spare -= grown - lengths[index];
      lengths[index] = grown;
    }
  }
}

std::vector<float> lengths_in(const std::vector<Extent>& extents, float room) {
  const float least = sum_of(extents, &Extent::least);
  const float preferred = sum_of(extents, &Extent::preferred);
  std::vector<float> lengths;
  lengths.reserve(extents.size());
  for (const Extent& one : extents) {
    if (room < least) {
      lengths.push_back(one.least * room / least);
    } else if (room < preferred) {
      lengths.push_back(one.least + (one.preferred - one.least) * (room - least) / (preferred - least));
    } else {
      lengths.push_back(one.preferred);
    }
  }
  if (room > preferred) grow_lengths(extents, room - preferred, lengths);
  return lengths;
}

scene::Rect transposed(scene::Rect rect) { return {rect.y, rect.x, rect.h, rect.w}; }

void place_node(const Node& node, scene::Rect rect, Solution& solution) {
  if (!node.id.empty()) solution[node.id] = rect;
  if (node.children.empty()) return;
  const scene::Size padding = {std::min(node.padding.w, rect.w / 2), std::min(node.padding.h, rect.h / 2)};
  scene::Rect inner = {rect.x + padding.w, rect.y + padding.h, rect.w - 2 * padding.w, rect.h - 2 * padding.h};
  // A column is laid out as a row, and turned back.
  const bool is_row = node.direction == Direction::kRow;
  if (!is_row) inner = transposed(inner);
  std::vector<Extent> extents;
  extents.reserve(node.children.size());
  for (const Node& child : node.children) extents.push_back(extent_of(child, node.direction));
  const float gaps = std::min(gaps_of(node), inner.w);
  const float gap = gaps == 0 ? 0 : node.gap * gaps / gaps_of(node);
  const std::vector<float> lengths = lengths_in(extents, inner.w - gaps);
  float start = inner.x + std::max(0.0F, inner.w - gaps - std::accumulate(lengths.begin(), lengths.end(), 0.0F)) / 2;
  for (size_t index = 0; index < lengths.size(); ++index) {
    const Node& child = node.children[index];
    const float across = std::min(inner.h, extent_of(child, is_row ? Direction::kColumn : Direction::kRow).most);
    const scene::Rect own = {start, inner.y + (inner.h - across) / 2, lengths[index], across};
    place_node(child, is_row ? own : transposed(own), solution);
    start += lengths[index] + gap;
  }
}

void widen_extent(Extent& extent, const Extent& other) {
  extent = {std::max(extent.least, other.least), std::max(extent.preferred, other.preferred),
            std::max(extent.grow, other.grow), std::max(extent.most, other.most)};
}

}  // namespace

scene::Size least_size(const Node& root) {
  return {extent_of(root, Direction::kRow).least, extent_of(root, Direction::kColumn).least};
}

Solution solve(const Node& root, scene::Rect area) {
  Solution solution;
  place_node(root, area, solution);
  return solution;
}

bool has_same_shape(const Node& one, const Node& other) {
  return one.id == other.id && std::equal(one.children.begin(), one.children.end(), other.children.begin(),
                                          other.children.end(), has_same_shape);
}

void widen(Node& root, const Node& other) {
  widen_extent(root.width, other.width);
  widen_extent(root.height, other.height);
  for (size_t index = 0; index < root.children.size(); ++index) widen(root.children[index], other.children[index]);
}

bool fits(const Node& root, const Solution& solution) {
  if (!root.id.empty()) {
    const auto found = solution.find(root.id);
    if (found == solution.end()) return false;
    const scene::Size least = least_size(root);
    if (least.w > found->second.w + kRoundingPx || least.h > found->second.h + kRoundingPx) return false;
  }
  return std::all_of(root.children.begin(), root.children.end(),
                     [&](const Node& child) { return fits(child, solution); });
}

}  // namespace lockstep::flex
