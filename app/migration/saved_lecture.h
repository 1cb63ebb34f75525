// An unfinished lecture in format 1, which named the options and slider values on its slide by position.
#pragma once

#include <cstdint>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "migration/lesson_layout.h"

namespace lockstep::migration {

inline constexpr const char* kSavedLectureKey = "lockstep_saved_lecture";
inline constexpr int64_t kSavedLectureFormat = 2;

/// Converts `lecture` to the current format, unless it has that. `layout_of` describes the lesson in a saved `file`
/// that version 0.5.0 did not ship. Throws nlohmann::json::exception if a member is missing or has the wrong type.
void convert_saved_lecture(nlohmann::json& lecture,
                           const std::function<LessonLayout(const std::string& file)>& layout_of);

}  // namespace lockstep::migration
