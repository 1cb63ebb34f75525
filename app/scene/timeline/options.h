// What a user can change about the timeline in Details.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "scene/hidden_parts.h"
#include "trace/event.h"

namespace lockstep::timeline {

/// What can be hidden. The lock's own bars and marks are always there.
enum class Layer : uint8_t { kMessages, kPings, kWatches, kSessions, kWrites, kInterventions };

/// What the user has hidden.
struct LeftOut {
  std::set<std::string, std::less<>> lanes = {};  ///< by id; their names stay, so that they can be shown again
  std::set<Layer> layers = {};

  bool operator==(const LeftOut&) const = default;
};

/// A moment that the user has marked.
struct Flag {
  int64_t event = trace::kNoEvent;  ///< just after it
  TimeUs time_us = 0;
  std::string name = {};  ///< may be empty

  bool operator==(const Flag&) const = default;
};

/// The part of a run that a zoomable timeline shows, and what is on it.
struct Zoom {
  TimeUs from_us = 0;
  TimeUs to_us = kSecond;
  TimeUs at_us = 0;           ///< the present, which may lie between two events
  bool hides_future = false;  ///< a question is open, so what follows the present is not even dimmed
  bool shortens_gaps = false;
  std::string selected = {};  ///< this client always has a lane
  LeftOut left_out = {};
  scene::HiddenParts hidden = {};
  std::vector<Flag> flags = {};         ///< in order
  std::span<const int64_t> found = {};  ///< the events that a search has found, in order
};

}  // namespace lockstep::timeline
