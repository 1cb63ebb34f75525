// Names the lessons that a lecture plan derives from its files. An address is accepted wherever a lesson's file is, so
// whatever presents, prints or resumes a lesson does the same for a part.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "base/problem.h"
#include "course/lesson/lesson.h"

namespace lockstep::lecture {

/// "LESSON#steps=FIRST,LAST,USE". `use` counts from 1, and tells equal ranges of one plan apart.
std::string excerpt_address(const std::string& lesson, const std::string& first, const std::string& last, size_t use);
/// "PLAN#run=DIGEST", for the entry of the plan that has a "run".
std::string run_address(const std::string& plan, const nlohmann::json& entry);

bool is_part_address(const std::string& name);
/// The file that an address refers to. Any other name is returned unchanged.
std::string file_of_address(const std::string& name);

/// The lesson or run that a range is taken from. Any other name is returned unchanged.
std::string whole_of_address(const std::string& name);

/// Requires is_part_address().
scenario::Result<course::Lesson> lesson_at_address(const std::string& address);

}  // namespace lockstep::lecture
