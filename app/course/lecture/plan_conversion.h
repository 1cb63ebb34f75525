// Supplies the lessons and checkpoints that the conversion of an old lecture plan needs.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "base/place.h"
#include "base/problem.h"

namespace lockstep::lecture {

/// Converts the content of the plan at `path` to the current format, unless it has that.
std::vector<scenario::Problem> convert_old_plan(nlohmann::json& root, const std::string& path);
/// Why that has left this entry in its old format. Empty for an entry in the current format.
std::vector<scenario::Problem> old_entry_problems(const nlohmann::json& entry, const scenario::Place& place);

}  // namespace lockstep::lecture
