// A range of steps keeps the numbers that they have in their lesson. Its situation has that of the step before.
#pragma once

#include <cstddef>
#include <string>

#include "course/lecture/lecture.h"

namespace lockstep::lecture {

/// How many of the lesson's steps come before the part's first slide.
size_t skipped_steps(const Part& part);
/// The same for the file of a part's lesson, which it reads. 0 if that fails.
size_t skipped_steps(const std::string& file);

}  // namespace lockstep::lecture
