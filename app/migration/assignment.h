// Converts the assignments of earlier releases, which could name built-in content without embedding it.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include <nlohmann/json.hpp>

#include "base/problem.h"

namespace lockstep::migration {

inline constexpr int64_t kAssignmentFormat = 3;

/// A chapter's checkpoint templates, as an assignment embeds them.
struct ChapterTemplates {
  std::string chapter;  ///< its id
  nlohmann::json templates;
};

/// Loads a chapter's templates from a checkpoint edition. `chapter` is an id, a number or a name.
using TemplateLoader =
    std::function<scenario::Result<ChapterTemplates>(const std::string& chapter, const std::string& edition)>;

/// Embeds the content that the assignment was scored against: that of 0.2.0 in format 1, and that of 0.5.0 in format 2.
/// An item that neither release had is left for the reader to report. Requires JSON that fits the assignment schema.
scenario::Result<nlohmann::json> current_assignment(nlohmann::json assignment, const std::string& file,
                                                    const TemplateLoader& load_templates);

/// The folder of built-in assignments that no lecture sets any more. Links and `replaces` still name them.
std::string retired_assignments_folder();

}  // namespace lockstep::migration
