// The writes in front of the database, and their way there from their senders.
#pragma once

#include <vector>

#include "scene/views/fence.h"

namespace lockstep::views {

/// The gate explains the latest shown write that it has rejected, or else the latest one, unless one is still to come.
GateWrites writes_at_gate(const Sheet& sheet);
void add_writes(Sheet& sheet, scene::Rect database);
/// From a client's card to `end`, above the other clients, so that it never passes through the lock service.
std::vector<scene::Point> way_past_lock_service(const Sheet& sheet, const std::string& client, scene::Rect card,
                                                scene::Point end);

}  // namespace lockstep::views
