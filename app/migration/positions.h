// Up to 0.2.0, files named a built-in lesson's steps and questions by their position in "beats" or in the route.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace lockstep::migration {

/// What a position became in 0.5.0.
struct PositionIds {
  std::string step;      ///< empty: no step continues it
  std::string question;  ///< empty: it asked nothing
  bool in_base_run = true;
};

struct LessonPositions {
  std::vector<PositionIds> beats;
  std::vector<PositionIds> route;
};

/// By lesson id. Empty if the data cannot be read.
const std::map<std::string, LessonPositions>& positions_in_0_2();

/// The step of `run` that continues this position, or else the nearest position before it. `run` must not be empty.
std::string step_at_position(const std::vector<PositionIds>& positions, size_t position,
                             const std::vector<std::string>& run);

}  // namespace lockstep::migration
