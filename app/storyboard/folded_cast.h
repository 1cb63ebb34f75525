// Chooses the clients that keep a column of their own when a picture has no room for all.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "scene/views/view.h"

namespace lockstep::storyboard {

struct FoldedCast {
  std::vector<std::string> shown;  ///< in the queue's order, so that each stands above its node
  std::vector<std::string> folded;
  size_t fold_column = 0;
};

/// Shows `count` of the clients: those that think they hold the lock, both ends of the queue, and those with a fault,
/// each with the client that waits behind it.
FoldedCast fold_cast(const views::Moment& moment, const std::vector<std::string>& clients, size_t count);

}  // namespace lockstep::storyboard
