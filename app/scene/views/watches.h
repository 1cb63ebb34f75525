// The arrows from waiters to the znodes that they watch.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "scene/views/content.h"
#include "scene/views/queue.h"

namespace lockstep::views {

/// The watches that a picture shows, and what each waiter's node or wire says about its own.
struct ShownWatches {
  std::vector<Watch> arrows;
  std::map<std::string, std::string> words;  ///< by client
};

/// `others` are the paths of the znodes that are drawn and are not in `queue`.
ShownWatches shown_watches(const Sheet& sheet, const ShownQueue& queue, const std::set<std::string>& others);

/// Where watches may run.
struct WatchRoom {
  std::vector<scene::Rect> gutters;  ///< at the left of the nodes
  std::optional<scene::Rect> reach;  ///< between a list and the sessions
  std::map<std::string, scene::Point> sessions;
};

/// Requires that the nodes are drawn. Defined in watch_arcs.cpp.
void draw_watches(Sheet& sheet, const std::vector<Watch>& watches, const WatchRoom& room);

}  // namespace lockstep::views
