// Users name a lesson by its id or its number. Numbers change with the course, so readers convert them to ids at once.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lockstep::course {

/// Whether the text has the form of "6.1".
bool is_lesson_number(std::string_view text);

/// The id of the built-in lesson with this number. Any other text is returned unchanged.
std::string referenced_id(const std::string& reference);
std::vector<std::string> referenced_ids(std::vector<std::string> references);

}  // namespace lockstep::course
