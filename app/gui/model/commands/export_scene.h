// Opens the Export panel for steps that are not on screen.
#pragma once

#include <cstddef>
#include <memory>

#include "course/lesson/lesson.h"

namespace lockstep::gui::cmd {

/// The panel offers an animation of the lesson's steps until it closes.
struct ExportScene {
  std::shared_ptr<const course::Lesson> lesson;  ///< of a lecture's part
  size_t first_number = 1;                       ///< of its first step, in the whole lesson
};

}  // namespace lockstep::gui::cmd
