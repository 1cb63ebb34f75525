// What the table of contents and the search need of a lesson.
#pragma once

#include <optional>
#include <string>

#include "base/problem.h"
#include "course/lesson/lesson.h"

namespace lockstep::course {

/// Reads only the id, title, group, minutes and builds_on of a lesson or challenge, and does not parse the rest of the
/// file. Returns nullopt if that fails; load_lesson() then says why.
std::optional<Lesson> load_heading(const std::string& path);

/// Reads the texts and which steps ask a question, but no scenarios, conditions or answers: the result cannot be played.
/// The file must be a valid lesson in the current format and both languages. Otherwise this may throw
/// nlohmann::json::exception.
scenario::Result<Lesson> load_outline(const std::string& path);

}  // namespace lockstep::course
