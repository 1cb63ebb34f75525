// Lecture plans in formats 1 and 2, which named steps, options, slider cases and checkpoint questions by number.
#pragma once

#include <cstdint>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "base/place.h"
#include "base/problem.h"
#include "migration/lesson_layout.h"

namespace lockstep::migration {

inline constexpr int64_t kLecturePlanFormat = 3;

struct PlanLesson {
  std::string installed_id;  ///< empty for a user's lesson
  LessonLayout layout;
};

/// Looks up what the parts of a plan name. `place` is that of the part.
struct PlanSources {
  std::function<scenario::Result<PlanLesson>(const nlohmann::json& part, const scenario::Place& place)> lesson;
  /// The ids of the questions, in the order of the paper.
  std::function<scenario::Result<std::vector<std::string>>(const nlohmann::json& part, const scenario::Place& place)>
      checkpoint;
};

/// Converts `plan` to the current format, unless it has that. Every part and note keeps its place in the document.
/// The number of a step that never existed becomes an id that no step has, so that `check` reports it.
std::vector<scenario::Problem> convert_lecture_plan(nlohmann::json& plan, const std::string& file,
                                                    const PlanSources& sources);
/// A part that convert_lecture_plan() could not convert keeps its content, and gets its format as "lockstep_lecture",
/// so that it can be saved and converted later. This says what is wrong with it. Any other part is returned unchanged.
scenario::Result<nlohmann::json> converted_plan_part(nlohmann::json part, const PlanSources& sources,
                                                     const scenario::Place& place);

/// A step that an installed lesson had in an earlier release.
struct FormerStep {
  std::vector<std::string> neighbors;  ///< the other steps that were presented, the nearest first
  std::string question;                ///< its id; empty if the step asked nothing
};
std::optional<FormerStep> former_step(const std::string& lesson_id, const std::string& step_id);

}  // namespace lockstep::migration
