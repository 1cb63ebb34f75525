// Commands for the 30-minute path.
#pragma once

#include <string>

#include "gui/model/command.h"

namespace lockstep::gui::cmd {

/// Opens one of the path's lessons and puts the learner on the path.
struct OpenPathLesson {
  std::string id;
};
/// Leaves the path for chapter 1.
struct LeavePath {};

}  // namespace lockstep::gui::cmd
