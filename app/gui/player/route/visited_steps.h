// The steps of the open lesson that the learner may jump to.
#pragma once

#include <cstddef>
#include <string>

#include "course/lesson/lesson.h"

namespace lockstep::gui {

/// Counted from 1, as the progress bar shows them. Every answer up to `last` has been seen, so a jump reveals nothing.
struct VisitedSteps {
  size_t first = 0;
  size_t last = 0;  ///< 0: there are none
  size_t current = 0;

  bool can_go_to(size_t number) const { return number >= first && number <= last && number != current; }
};

/// The step's headline, or "Comparison". Empty if it has no headline.
std::string step_headline(const course::Lesson& lesson, size_t number, i18n::Language language);

}  // namespace lockstep::gui
