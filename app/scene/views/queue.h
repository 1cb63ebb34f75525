// The nodes of the lock's queue that a picture shows, and their plates.
#pragma once

#include <string>
#include <vector>

#include "scene/views/plate.h"

namespace lockstep::views {

struct QueueNode {
  std::string path;
  std::string client;
  bool holds = false;
  bool deleted = false;  ///< but a watch on it has not fired yet
  bool is_first = false;
  size_t place = 0;         ///< among the nodes of the cast, whether or not they are shown
  bool is_missed = false;   ///< it is deleted, and stays in the picture while its client relies on it
  bool has_woken = false;   ///< it is deleted, and stays in the picture until its watchers have looked again
  bool is_outside = false;  ///< on a real server, a client that is not of this run has created it
};

/// Neighbors in the queue that belong to folded clients. They share one place.
struct QueueFold {
  size_t place = 0;
  std::vector<std::string> paths;
};

struct ShownQueue {
  std::vector<QueueNode> nodes;
  std::vector<QueueFold> folds;
};

/// In the queue's order, with the stretches between them that are folded.
ShownQueue shown_queue(const Sheet& sheet);
/// Whether the committed queue is drawn beside or below the servers. Otherwise each client's card names its node.
bool has_ensemble_queue(const Sheet& sheet);
/// The last node that the client has created in the queue, even if it is gone; empty if there is none.
std::string last_node_of(const Sheet& sheet, const std::string& client);

/// Where a node stands, which decides how it names its owner.
enum class NodePlace : uint8_t { kInOwnersRow, kApart };

/// `watch_words` say what its owner watches.
Plate node_plate(const Sheet& sheet, const QueueNode& node, NodePlace place, const std::string& watch_words = {});
Frame node_frame(scene::Ink hue, bool holds);
/// The lock of a system that the run only models, with its real holder. Requires VisibleItems::terms.
Plate model_lock_plate(const Sheet& sheet);
/// They say how many they stand for.
Plate folded_nodes_plate(const Sheet& sheet, const QueueFold& fold);
Plate folded_clients_plate(const Sheet& sheet, size_t count, size_t number);

}  // namespace lockstep::views
