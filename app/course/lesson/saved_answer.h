// How a file names the option that a learner chose, so that it keeps its meaning when the lesson is edited.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <optional>

#include "course/lesson/lesson.h"

namespace lockstep::course {

/// The question's id and the option's value.
nlohmann::json answer_to_json(const Prediction& question, size_t option);
/// nullopt if it answers another question, or the question no longer has that option.
std::optional<size_t> saved_option(const Prediction& question, const nlohmann::json& answer);

}  // namespace lockstep::course
