#include "gui/player/route/visited_steps.h"

#include <vector>

#include "course/lesson/places.h"
#include "i18n/messages.h"

namespace lockstep::gui {

std::string step_headline(const course::Lesson& lesson, size_t number, i18n::Language language) {
  const std::vector<course::StepPlace> steps = course::script_steps(lesson);
  if (number > steps.size()) return i18n::tr(language, "route.comparison");
  return course::step_at(lesson, steps[number - 1]).headline.in(language);
}

}  // namespace lockstep::gui
