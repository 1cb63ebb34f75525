// Finds the hand-ins of one assignment in a folder, and joins those of the same student.
#pragma once

#include <string>
#include <vector>

#include "course/assessment/hand_in.h"

namespace lockstep::assessment {

struct CollectedWork {
  HandIn work;
  std::vector<std::string> files;  ///< relative to the folder
  bool shares_name = false;        ///< with work that contradicts this
};

struct HandInFolder {
  std::vector<CollectedWork> collected;  ///< sorted by name
  std::vector<scenario::Problem> problems;
};

/// Includes subfolders and zips, but not hidden files. `folder` can be a zip too. Fails only if it cannot be read.
scenario::Result<HandInFolder> collect_hand_ins(const std::string& assignment, const std::string& folder);

}  // namespace lockstep::assessment
