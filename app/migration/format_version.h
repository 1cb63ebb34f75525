// The check that a file's format is one that this release can read or convert.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "base/place.h"

namespace lockstep::migration {

/// A problem if the member `key` of `root` is a version above `current`. Other values are left to the file's schema.
std::optional<scenario::Problem> newer_format_problem(const nlohmann::json& root, const std::string& key,
                                                      int64_t current, const scenario::Place& place);

}  // namespace lockstep::migration
