// Converts the checkpoint attempts of earlier releases, which did not record their edition.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace lockstep::migration {

/// Gives each attempt in a progress file the edition that its questions were drawn from, unless it has one.
/// Malformed members are left for the progress schema to report.
void add_checkpoint_editions(nlohmann::json& progress);

}  // namespace lockstep::migration
