// A tree of rows and columns that divides a rectangle. It knows only sizes.
#pragma once

#include <functional>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "scene/scene.h"

namespace lockstep::flex {

/// How long a node wants to be in one direction.
struct Extent {
  float least = 0;
  float preferred = 0;  ///< It gets this before any sibling grows.
  float grow = 0;       ///< its weight when siblings share what is left
  float most = std::numeric_limits<float>::infinity();
};

inline Extent fixed(float length) { return {length, length, 0, length}; }

enum class Direction : uint8_t { kRow, kColumn };

/// Its children follow each other in `direction`, and are centered in what they do not fill. It is never smaller than
/// they are together.
struct Node {
  std::string id = {};  ///< unique in its tree; empty: the solution leaves it out
  Extent width = {};
  Extent height = {};
  Direction direction = Direction::kColumn;
  scene::Size padding = {};  ///< on each side
  float gap = 0;
  std::vector<Node> children = {};
};

/// The rectangle of each node that has an id.
using Solution = std::map<std::string, scene::Rect, std::less<>>;

scene::Size least_size(const Node& root);
/// Children stay inside their parent, and siblings do not overlap. In less than its least size, a node squeezes them.
Solution solve(const Node& root, scene::Rect area);

/// Whether both have the same ids in the same places.
bool has_same_shape(const Node& one, const Node& other);
/// Gives each node the larger of its own and its counterpart's sizes. Requires has_same_shape().
void widen(Node& root, const Node& other);
/// Whether the solution has enough room for each node of the tree.
bool fits(const Node& root, const Solution& solution);

}  // namespace lockstep::flex
