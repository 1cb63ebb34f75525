// The options and slider positions that a lecture plan has Next play on a step. See docs/presenting.md.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <vector>

#include "base/place.h"
#include "base/problem.h"
#include "course/lesson/lesson.h"

namespace lockstep::lecture {

/// In the order in which they are played. A step has either options or sliders.
struct Plays {
  std::vector<size_t> options = {};                 ///< indexes into its turn's choices
  std::vector<std::vector<size_t>> positions = {};  ///< each has one for every slider

  bool empty() const { return options.empty() && positions.empty(); }
};

/// The options that Next plays before it goes on: the planned ones, or else all of an act that the lesson does not
/// perform itself, since the class would see none of them otherwise.
std::vector<size_t> presented_options(const script::Turn& turn, const std::vector<size_t>& planned);

/// Reads the "play" list of a note, which has passed the plan's schema. `step` is nullptr for a comparison and for a
/// step that has been removed. What the step does not have is skipped or replaced, which adds to `warnings`.
Plays plays_from_json(const nlohmann::json& list, const course::Beat* step, const scenario::Place& place,
                      std::vector<scenario::Problem>& warnings);

}  // namespace lockstep::lecture
