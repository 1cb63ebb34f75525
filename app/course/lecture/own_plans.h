// The folder of the plans that a teacher has made in the window.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/lecture/lecture.h"

namespace lockstep::lecture {

/// A plan without its parts, whose lessons would have to be simulated.
scenario::Result<Plan> plan_outline(const std::string& file);
/// Without a lesson, a sandbox run or a checkpoint, a plan cannot be presented.
bool has_scenes(const std::string& file);

/// Replaces the file at once, so that a kill leaves the old content or the new.
[[nodiscard]] std::optional<scenario::Problem> write_plan(const std::string& file, const nlohmann::json& root);

/// Makes a plan without parts in `folder`, and returns its file.
scenario::Result<std::string> create_plan(const std::string& folder, i18n::Language language);

/// Copies a plan into `folder` in the current format, and returns the new file. It still finds the lessons and the
/// assignment beside the original. With a language, its title says that it is a copy.
scenario::Result<std::string> copy_plan(const std::string& file, const std::string& folder,
                                        std::optional<i18n::Language> renamed_in);

/// How a plan in any folder names this assignment.
std::string assignment_reference(const std::string& file);

/// A plan as it is given to a colleague. It expects the teacher's own lessons and assignment beside it, so their
/// names must differ.
struct SharedPlan {
  std::string text;
  std::vector<std::string> other_files;  ///< where those are now
};
scenario::Result<SharedPlan> shared_plan(const std::string& file);

}  // namespace lockstep::lecture
