// The lessons, code reviews and checkpoints of version 0.2.0, which its files refer to by position.
// See "The released course" in docs/compatibility.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "course/lesson/places.h"

namespace lockstep::course {

/// The frozen copy of a file of the built-in course; empty if it has none.
std::string released_file(const std::string& path);

/// While one exists, its thread reads built-in files from their frozen copies, under their usual names.
class ReleasedCourse {
 public:
  ReleasedCourse();
  ReleasedCourse(const ReleasedCourse&) = delete;
  ReleasedCourse(ReleasedCourse&&) = delete;
  ReleasedCourse& operator=(const ReleasedCourse&) = delete;
  ReleasedCourse& operator=(ReleasedCourse&&) = delete;
  ~ReleasedCourse();
};
/// The file to read for `path`.
std::string file_in_use(const std::string& path);

struct StepIds {
  std::string step;           ///< empty: no step of the current course continues it
  std::string question = {};  ///< empty: it asks nothing
  bool in_base_run = true;
};
/// The ids at each position of a lesson.
struct Positions {
  std::vector<StepIds> beats;
  std::vector<StepIds> route;
};
/// Today's ids for the positions in version 0.2.0. nullptr unless this is a built-in lesson that was converted since.
const Positions* released_positions(const Lesson& lesson);

/// The step among `steps` that continues a released position, or else the nearest position before it.
std::optional<size_t> nearest_step(const Lesson& lesson, const std::vector<StepPlace>& steps,
                                   const std::vector<StepIds>& released, size_t position);

/// The frozen copy of a lesson that has released_positions(), and otherwise the lesson itself.
Lesson released_lesson(const Lesson& lesson);

}  // namespace lockstep::course
