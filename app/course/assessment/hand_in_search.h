// Finds the hand-ins in a file. Each has two markers, one at its start and one at or near its end. Every marker leads to
// a hand-in or to a problem with its line, so a hand-in cannot be lost without a message.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/problem.h"
#include "course/assessment/hand_in.h"

namespace lockstep::assessment {

/// A hand-in that was found in a folder or among other text, or why it cannot be read.
struct FoundHandIn {
  std::string file;  ///< for pasted text, "FILE:LINE"
  scenario::Result<HandIn> work;
};

/// The saved hand-in that `file` is, or else the pasted ones that it contains, in order. If there is none, this fails
/// with the reason why the file is not a saved hand-in.
scenario::Result<std::vector<FoundHandIn>> find_hand_ins(std::string_view bytes, const std::string& file);

}  // namespace lockstep::assessment
