// A hand-in as text that survives a chat or mail program. The format is in docs/file-formats.md.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/assessment/hand_in.h"

namespace lockstep::assessment {

std::string hand_in_text(const HandIn& hand_in);

/// The JSON in the words between the first and the last line, which are in upper case. Sender names and times may be
/// among them. nullopt if the checksum fails.
std::optional<std::string> json_of_hand_in_text(const std::vector<std::string_view>& words);

}  // namespace lockstep::assessment
