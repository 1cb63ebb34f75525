// The members of an ensemble or of a Redis deployment: their roles, logs and keys, and the partitions between them.
#pragma once

#include "scene/views/content.h"
#include "scene/views/curves.h"

namespace lockstep::views {

/// From top to bottom, with a line between the sides of a partition.
PlateList server_list(const Sheet& sheet);
/// What the service's title says about its quorum; empty if the servers say that themselves, or if it is not shown.
Plates quorum_labels(const Sheet& sheet);
/// An arc from each follower to its leader, while it serves and both can reach each other. Requires drawn servers.
void add_leader_links(Sheet& sheet, float gutter);
/// Through the gutter at their left. A longer one reaches further out.
Way between_servers(const Picture& picture, const Sprite& from, const Sprite& to, float gutter);

}  // namespace lockstep::views
