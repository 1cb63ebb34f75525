// Presents a sandbox run that a lecture plan embeds.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "base/place.h"
#include "base/problem.h"
#include "course/lesson/lesson.h"

namespace lockstep::lecture {

/// A lesson without an id, with a step for the start and each deciding moment, up to a fault's last effect or the
/// run's end. `entry` is the plan's part at `place`, and has a "run".
scenario::Result<course::Lesson> run_lesson(const nlohmann::json& entry, const scenario::Place& place);

/// The part of a plan that embeds the scenario in this file.
scenario::Result<nlohmann::json> run_entry(const std::string& file);

}  // namespace lockstep::lecture
