// Chooses the clients that keep a row of their own when a picture has no room for all.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scene/views/view.h"

namespace lockstep::views {

/// When the middle of the queue folds.
struct FoldLimit {
  size_t most = 0;  ///< clients that can all have a row
  size_t kept = 0;  ///< of more than that
};
constexpr FoldLimit kUsualFold = {10, 7};
constexpr FoldLimit kClassFold = {6, 5};  ///< The names of a class are long.
constexpr FoldLimit kTightFold = {5, 4};  ///< for a picture that is very short of room

struct FoldedCast {
  std::vector<std::string> shown;  ///< in the queue's order
  std::vector<std::string> folded;
};

/// If there are too many clients, it keeps `selected`, those that think they hold the lock, both ends of the queue, and
/// those with a fault, each with the client that waits behind it.
FoldedCast fold_cast(const Moment& moment, const std::vector<std::string>& clients, FoldLimit limit,
                     const std::string& selected = {});
/// What is shown once its clients are folded; nullopt if they can all have a row.
std::optional<VisibleItems> with_fold(const Moment& moment, const VisibleItems& shown, FoldLimit limit);
/// Those of the clients that have a node or a process, or whose write the picture shows.
std::vector<std::string> active_clients(const Moment& moment, std::vector<std::string> clients);

}  // namespace lockstep::views
