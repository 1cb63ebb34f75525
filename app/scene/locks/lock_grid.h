// Several locks as a grid: a row for each lock's queue, and each node in its client's column. An arrow leads from a
// waiter to the node ahead of it, so a deadlock is a closed loop. The whole stage draws it.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "i18n/language.h"
#include "scene/canvas.h"
#include "trace/snapshot.h"

namespace lockstep::locks {

/// A client's column.
struct Column {
  float x = 0;
  float w = 0;
  int32_t identity = 0;
};

struct Node {
  std::string path;
  std::string client;
  int32_t identity = 0;
  size_t place = 0;  ///< in its queue, from 0
  bool holds = false;
  std::string ahead = {};    ///< the path of the node that it waits for
  bool is_circular = false;  ///< that wait is part of a deadlock
  scene::Rect rect = {};
};

struct Row {
  std::string path;
  std::string name;
  scene::Rect rect;
};

/// The room that the locks' names take at the left, in multiples of the text size.
constexpr float kNamesEm = 7;

/// What pictures and captions call a lock: its path without the parents that all the scenario's locks have in common.
std::string name_of(const scenario::Scenario& scenario, std::string_view path);

/// The queue of one lock, without colors and places.
std::vector<Node> nodes_of(const trace::Snapshot& snapshot, const scenario::Scenario& scenario,
                           const std::string& lock);

class Grid {
 public:
  /// `column_of` returns nothing for a client that is not shown.
  Grid(const trace::Snapshot& snapshot, const scenario::Scenario& scenario, scene::Rect area, float text_px,
       const std::function<std::optional<Column>(const std::string&)>& column_of, float least_px = 0);

  const std::vector<Row>& rows() const { return rows_; }
  const std::vector<Node>& nodes() const { return nodes_; }

  void draw_row(scene::Canvas& canvas, const Row& row) const;
  void draw_node(scene::Canvas& canvas, const Node& node, i18n::Language language) const;
  /// With `marks_deadlock`, a circular wait is red and continues to the node at which its owner waits.
  void draw_wait(scene::Canvas& canvas, const Node& waiter, bool marks_deadlock) const;

 private:
  void share_cells(size_t first);
  void draw_arrow(scene::Canvas& canvas, const Node& from, const Node& to, scene::Stroke stroke) const;

  float u_;
  float label_px_;
  float gap_ = 0;  // between the nodes of two rows
  std::vector<Row> rows_;
  std::vector<Node> nodes_;
};

}  // namespace lockstep::locks
