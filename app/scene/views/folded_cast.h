// Chooses the clients that keep a row of their own when a picture has no room for all.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "scene/views/view.h"

namespace lockstep::views {

struct FoldedCast {
  std::vector<std::string> shown;  ///< in the queue's order
  std::vector<std::string> folded;
};

/// Shows `count` of the clients: those that think they hold the lock, both ends of the queue, and those with a fault,
/// each with the client that waits behind it. `selected` is shown in any case.
FoldedCast fold_cast(const Moment& moment, const std::vector<std::string>& clients, size_t count,
                     const std::string& selected = {});
/// Those of the clients that have a node or a process, or whose write the picture shows.
std::vector<std::string> active_clients(const Moment& moment, std::vector<std::string> clients);

}  // namespace lockstep::views
