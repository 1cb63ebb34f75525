// resume.json up to 0.5.0, and the place that window.json had before there was a resume file.
//
// The parts of resume.json are read one by one, when they are needed. Those that refer to a lesson are converted then,
// because the lesson may be a user's or an assignment's. These functions leave a current part as it is.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "migration/lesson_layout.h"

namespace lockstep::migration {

/// Replaces the ids of merged cards in all parts, and converts the answers to cards and code reviews.
void convert_resume_parts(nlohmann::json& parts);

/// The place in a lesson, which named options and slider values by position.
/// Throws nlohmann::json::exception if a member has the wrong type.
void convert_lesson_place(nlohmann::json& place, const LessonLayout& lesson);

/// The answers whose verdict has not been shown yet, which were the numbers of options.
void convert_open_answers(nlohmann::json& answers, const LessonLayout& lesson);

/// The screen part for the step that `settings` name; null if they name none.
nlohmann::json screen_in_settings(const nlohmann::json& settings,
                                  const std::function<bool(const std::string& file)>& is_built_in);

}  // namespace lockstep::migration
