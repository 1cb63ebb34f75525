// Progress in format 1, which 0.1.0 to 0.5.0 wrote. It counts a lesson's steps and numbers its questions: for a built-in
// lesson as in 0.2.0, and for a user's lesson as in its file. Since 0.3.0, it may have ids as well.
#pragma once

#include <cstdint>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "base/problem.h"
#include "migration/lesson_layout.h"

namespace lockstep::migration {

inline constexpr const char* kProgressFormatKey = "lockstep_progress";
inline constexpr int32_t kProgressFormat = 2;

/// Finds a user's lesson by its key in the progress; nullopt if it is not on this computer.
using FindOwnLesson = std::function<std::optional<LessonLayout>(const std::string& key)>;

/// The progress in the current format. Members that need no conversion are left for the reader to check.
scenario::Result<nlohmann::json> current_progress(nlohmann::json progress, const std::string& file,
                                                  const FindOwnLesson& find_own_lesson);

}  // namespace lockstep::migration
