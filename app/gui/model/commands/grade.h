// Commands of the page that tests a user's own lock.
#pragma once

#include <cstddef>
#include <string>

#include "course/study/exercise.h"
#include "grade/adaptation.h"
#include "gui/model/command.h"

namespace lockstep::gui::cmd {

/// Executes the file, so send it only for one that the user has typed or picked.
struct StartGrading {
  std::string file;
  grade::LockSelection selection = {};
  const course::ExerciseStage* stage = nullptr;  ///< runs only its cases, and records the result as progress
};
/// Writes the exercise's starter for "java" or "python", unless the file exists.
struct CreateStarter {
  std::string language;
};
/// Shows the folder that contains the file in the system's file manager.
struct OpenFolderOf {
  std::string file;
};
struct CancelGrading {};
struct ShowGradedCase {
  size_t index = 0;
  size_t failure = 0;  ///< 0: the case's own; otherwise counts its other failures from 1
};

}  // namespace lockstep::gui::cmd
