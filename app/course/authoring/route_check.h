// Verifies a lesson's route, and that each verdict comes with the moment that shows it. See docs/writing-lessons.md.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "base/problem.h"
#include "course/lesson/evidence.h"
#include "course/lesson/lesson.h"
#include "course/lesson/script.h"

namespace lockstep::course {

/// Applies every rule to the route's runs.
std::vector<scenario::Problem> check_script(const Lesson& lesson, const Script& script, const trace::Trace& base_run);

/// Checks that a complete run of a variant reaches and answers everything that the route shows of it.
std::vector<scenario::Problem> check_route_run(const Lesson& lesson, std::optional<size_t> variant,
                                               const trace::Trace& run);

/// Reports each question in `beats` whose answer an earlier step of this run already shows.
std::vector<scenario::Problem> check_verdicts(const Lesson& lesson, const Evidence& evidence, const trace::Trace& run);

}  // namespace lockstep::course
