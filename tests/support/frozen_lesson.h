// For tests that name a lesson's steps by position, and so must not follow edits of the course.
#pragma once

#include <string>

#include "scenario/reading.h"

namespace lockstep {

/// The lesson as version 0.2.0 shipped it, in format 1. `name` is such as "L18-gc-pause".
inline std::string frozen_lesson_file(const std::string& name) {
  return scenario::data_folder() + "/assets/migration/course-0.2.0/" + name + ".json";
}

}  // namespace lockstep
