// Finds the hand-ins of one assignment in a folder, and joins those of the same student.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "course/assessment/hand_in.h"

namespace lockstep::assessment {

struct CollectedWork {
  HandIn work;
  std::vector<std::string> files;  ///< relative to the folder
  bool shares_name = false;        ///< with work that contradicts this
  /// By item: the name under which a checkpoint was answered, if it gives another seed than `work.student`.
  std::map<std::string, std::string> checkpoint_names = {};
  bool repeats_checkpoint = false;  ///< under two spellings; the one with more answers is kept

  const std::string& name_for(const std::string& item) const {
    return checkpoint_names.contains(item) ? checkpoint_names.at(item) : work.student;
  }
};

/// Maps the spellings of a name to the same text.
using FoldName = std::function<std::string(const std::string&)>;

struct HandInFolder {
  std::vector<CollectedWork> collected;  ///< sorted by name
  std::vector<scenario::Problem> problems;
};

/// Includes subfolders and zips, but not hidden files. `folder` can be a zip too. Fails only if it cannot be read.
/// A student's work on different assignments is not joined.
scenario::Result<HandInFolder> collect_hand_ins_for(const std::set<std::string>& assignments, const std::string& folder,
                                                    const FoldName& fold);

}  // namespace lockstep::assessment
