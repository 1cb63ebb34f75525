// Links that open an assignment in a hosted lockstep.html. See docs/homework.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/assessment/homework_store.h"

namespace lockstep::assessment {

/// The file of a built-in assignment such as "homework-45"; empty if there is none of this name.
std::string built_in_assignment(const std::string& name);
/// The id that a built-in assignment names in `replaces`; empty if there is none.
std::string assignment_replaced_by(const std::string& name);

/// True if `file` is the file of a built-in assignment.
bool is_built_in_assignment(const std::string& file);
/// The file of a lecture plan's assignment. The plan's lessons are not loaded, and need not exist.
scenario::Result<std::string> assignment_of_plan(const std::string& plan);
/// The file that a plan's "assignment" names: the one beside the plan, or else a built-in one.
std::string assignment_named_in(const std::string& plan, const std::string& name);
/// The assignments of the built-in lectures, in the lectures' order.
std::vector<StoredAssignment> built_in_assignments();

/// nullopt if `site` can be the address of lockstep.html.
std::optional<scenario::Problem> site_problem(const std::string& site);

/// The link names a built-in assignment, which the page contains, or else a file beside the page.
std::string homework_link(const std::string& site, const std::string& file);

}  // namespace lockstep::assessment
