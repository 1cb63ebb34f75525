// The parts of an ensemble's picture that have their own files: the logs, and the links from clients to servers.
#pragma once

#include <optional>
#include <vector>

#include "scene/stage/stage_bands.h"

namespace lockstep::scene {

/// The card of `model.servers[place]`.
Rect server_card(const Band& band, size_t place);

/// Draws the newest entries of the server's log that fit in `rect`.
void draw_log(Canvas& canvas, const Band& band, size_t place, Rect rect);

/// A client's two wires join on a horizontal lane, which leads to its server.
struct ServerRoute {
  float lane_y = 0;
  Point port;  ///< on the top edge of the server's card
};

/// One per column. Empty for a client that neither has nor attempts a connection, and outside ZooKeeper ensembles.
std::vector<std::optional<ServerRoute>> server_routes(const Band& band);

}  // namespace lockstep::scene
