// Lessons as JSON. A lesson is read whole or not at all: every complaint names file, place and what was
// expected, a missing translation included. A user's lesson may have one language (single_language.h).
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "base/place.h"
#include "base/problem.h"
#include "course/lesson/lesson.h"

namespace lockstep::course {

/// Reads a lesson's file. Checked: the schema, the scenario with each variant's patch applied, that what
/// is named exists, that pointers can lead somewhere, that markup is what the lesson panel can show.
scenario::Result<Lesson> load_lesson(const std::string& path);

/// The same of JSON that stands in `file`.
scenario::Result<Lesson> lesson_from_json(const nlohmann::json& json, const std::string& file);

/// The JSON files in `folder`, in the order of their names, which is that of the course. Whether each is a
/// lesson is for load_lesson to say: whoever puts another file there hears of it.
scenario::Result<std::vector<std::string>> lesson_files(const std::string& folder);

/// The file of the lesson with this id, which its name begins with: beside the file `beside`, or else in the course. Empty:
/// there is none.
std::string file_of_lesson(const std::string& id, const std::string& beside);

/// Complaints about the scenario's own conditions: pointers that lead nowhere in any snapshot of it. For
/// scenarios that are played without a lesson.
std::vector<scenario::Problem> check_pointers(const scenario::Scenario& scenario, const scenario::Place& place);
/// The same for one condition, and for the words that it names.
std::vector<scenario::Problem> check_condition(const scenario::Scenario& scenario, const scenario::Condition& condition,
                                               const scenario::Place& place);
/// The same for one pointer.
std::vector<scenario::Problem> check_pointer(const scenario::Scenario& scenario, const std::string& pointer,
                                             const scenario::Place& place);

}  // namespace lockstep::course
