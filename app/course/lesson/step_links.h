// The part of a browser link that names a step. See "Links" in docs/browser.md.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>

#include "base/problem.h"
#include "course/lesson/places.h"
#include "i18n/language.h"

namespace lockstep::course {

struct LinkedStep {
  StepPlace place = {};
  std::optional<size_t> verdict = {};  ///< the step whose question is judged, indexed as StepPlace::step
  bool comparison = false;
};

/// Counts from 1, as `route=` and `step=` do.
size_t linked_number(const Lesson& lesson, const StepPlace& place);
/// "route=3&at=pause-a", or "variant=no-check&step=2&at=a-holds".
std::string step_link_fields(const Lesson& lesson, const LinkedStep& step);
/// Reads the fields `at`, `route`, `step`, `variant` and `verdict`. A link may be older than the lesson, so a step that
/// is gone leads to the nearest one. The problem calls the lesson `name`.
scenario::Result<LinkedStep> linked_step_of(const Lesson& lesson, std::map<std::string, std::string> fields,
                                            const std::string& name, i18n::Language language);

}  // namespace lockstep::course
