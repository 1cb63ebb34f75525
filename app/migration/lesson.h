// Lessons and code reviews in earlier formats. In format 1, the steps are in "beats" and "route" and have no ids.
// lesson_format_2.h describes format 2.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "base/problem.h"

namespace lockstep::migration {

inline constexpr const char* kLessonFormatKey = "lockstep_lesson";
inline constexpr int32_t kLessonFormat = 3;

/// By JSON Pointer into a converted document: where that value is in the user's file. Other values have not moved.
using Origins = std::map<std::string, std::string>;

/// Converts `lesson` to the current format. It is left as it is if it has that format, or if there are problems.
///
/// In format 1, the entries of "beats" keep their indexes and get the ids "beat.1", "beat.2" and so on. The steps of
/// the route follow them as "route.N", where N is the step's number in the window. Each question has the id of its step.
/// Every text must have both languages.
scenario::Result<Origins> convert_lesson(nlohmann::json& lesson, const std::string& file);

/// The pointer into the user's file for a pointer into the converted document.
std::string original_pointer(const Origins& origins, const std::string& pointer);

}  // namespace lockstep::migration
