// Users name a lesson by its id or its number. Numbers change with the course, so readers convert them to ids at once.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/problem.h"

namespace lockstep::course {

/// Whether the text has the form of "6.1".
bool is_lesson_number(std::string_view text);

/// The id of the built-in lesson with this number. Any other text is returned unchanged.
std::string referenced_id(const std::string& reference);
std::vector<std::string> referenced_ids(std::vector<std::string> references);

/// The file for an id such as L18 or l8, or a number such as 6.1. Any other word, and the name of a file that exists, is
/// returned unchanged.
scenario::Result<std::string> referenced_file(const std::string& word);

}  // namespace lockstep::course
