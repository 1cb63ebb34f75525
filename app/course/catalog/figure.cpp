#include "course/catalog/figure.h"

#include <optional>

#include "course/catalog/opening.h"
#include "course/lesson/session.h"
#include "i18n/messages.h"

namespace lockstep::course {

scenario::Result<Figure> run_to_step(const Opened& opened, const std::string& variant, size_t step) {
  const auto problem = [&](const std::string& message) { return scenario::Problem{opened.file, "", message}; };
  if (opened.lesson == nullptr) return problem(i18n::diagnostic("error.chapter.not_a_lesson"));
  const Lesson& lesson = *opened.lesson;
  if (step < 1 || step > lesson.beats.size())
    return problem(i18n::diagnostic("error.chapter.unknown_step", step, lesson.beats.size()));
  const auto played = scenario_of(opened, variant);
  if (!played) return played.problems();
  std::optional<size_t> variant_index;
  if (!variant.empty()) variant_index = index_of(lesson.variants, variant);
  Session session(opened.lesson, variant_index);
  play::Run run(played.value());
  session.go_to(step - 1, run);
  if (session.beat() != step - 1) {
    return problem(i18n::diagnostic("error.chapter.unreachable_step",
                                    variant.empty() ? i18n::diagnostic("error.chapter.base_run")
                                                    : i18n::diagnostic("error.chapter.variant", variant),
                                    step));
  }
  const Beat& shown = session.shown();
  return Figure{played.value(), run.snapshot(), run.position(), run.trace(), shown.stage_hide, shown.focus};
}

}  // namespace lockstep::course
