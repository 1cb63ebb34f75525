// The clients and nodes in the middle of a long queue, each drawn as one stack.
#pragma once

#include <string>

#include "scene/views/parts.h"

namespace lockstep::views {

/// In the row of the clients. Its line ends at `server_y`, unless that is above the card.
void add_folded_clients(Sheet& sheet, scene::Rect card, float server_y);
void add_folded_nodes(Sheet& sheet, const QueueFold& fold, scene::Rect rect);
/// The stack that contains this node; nullptr if the node is in none.
const Sprite* fold_with_node(const Picture& picture, const std::string& path);

}  // namespace lockstep::views
