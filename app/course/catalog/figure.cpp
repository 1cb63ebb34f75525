#include "course/catalog/figure.h"

#include <optional>

#include "base/nearest.h"
#include "course/catalog/opening.h"
#include "course/lesson/places.h"
#include "course/lesson/session.h"
#include "i18n/messages.h"

namespace lockstep::course {

namespace {

/// `name` is what the user has called the step.
scenario::Result<Figure> figure_at(const Opened& opened, const std::string& variant, size_t step,
                                   const std::string& name) {
  const auto problem = [&](const std::string& message) { return scenario::Problem{opened.file, "", message}; };
  const Lesson& lesson = *opened.lesson;
  const auto played = scenario_of(opened, variant);
  if (!played) return played.problems();
  std::optional<size_t> variant_index;
  if (!variant.empty()) variant_index = index_of(lesson.variants, variant);
  Session session(opened.lesson, variant_index);
  play::Run run(played.value());
  session.go_to(step, run);
  if (session.beat() != step) {
    return problem(i18n::diagnostic("error.chapter.unreachable_step",
                                    variant.empty() ? i18n::diagnostic("error.chapter.base_run")
                                                    : i18n::diagnostic("error.chapter.variant", variant),
                                    name));
  }
  const Beat& shown = session.shown();
  return Figure{played.value(), run.snapshot(), run.position(), run.trace(), shown.stage_hide, shown.focus};
}

scenario::Problem has_no_steps(const Opened& opened) {
  return {opened.file, "", i18n::diagnostic("error.chapter.not_a_lesson")};
}

}  // namespace

scenario::Result<Figure> run_to_step(const Opened& opened, const std::string& variant, size_t step) {
  if (opened.lesson == nullptr) return has_no_steps(opened);
  const size_t count = opened.lesson->beats.size();
  if (step < 1 || step > count)
    return scenario::Problem{opened.file, "", i18n::diagnostic("error.chapter.unknown_step", step, count)};
  const std::vector<StepPlace> shown = run_steps(*opened.lesson, variant_named(*opened.lesson, variant));
  size_t nearest = shown.front().step;
  for (const StepPlace& place : shown) {
    if (place.step < step) nearest = place.step;
  }
  return figure_at(opened, variant, nearest, std::to_string(step));
}

scenario::Result<Figure> run_to_step_named(const Opened& opened, const std::string& variant, const std::string& id) {
  if (opened.lesson == nullptr) return has_no_steps(opened);
  const size_t step = index_of(opened.lesson->beats, id);
  if (step < opened.lesson->beats.size()) return figure_at(opened, variant, step, id);
  const std::vector<std::string> known = scenario::ids_of(opened.lesson->beats);
  return scenario::Problem{opened.file, "", i18n::diagnostic("error.script.unknown_step", id, scenario::one_of(known))};
}

}  // namespace lockstep::course
