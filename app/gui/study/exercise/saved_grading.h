// The report of the last complete test of a user's lock, for the resume file. Only in builds with real servers.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "gui/study/exercise/grading.h"

namespace lockstep::gui::exercise {

nlohmann::json save_grading(const Grading& grading);
/// It has the cases that were run then. Throws nlohmann::json::exception if it is not from save_grading().
Grading load_grading(const nlohmann::json& saved);

}  // namespace lockstep::gui::exercise
