#include "course/lecture/plan_ids.h"

#include <fmt/format.h>

#include "base/printable.h"
#include "course/lesson/places.h"
#include "course/lesson/prose.h"
#include "i18n/messages.h"

namespace lockstep::lecture {
namespace {

std::string slide_id_line(size_t number, std::string_view id, const std::string& text) {
  return base::printable(fmt::format("{:>2}  {:<24}  {}", number, id, text)) + "\n";
}

/// `key` is the plan's key that takes `value`.
std::string choice_id_line(std::string_view key, const std::string& value, const std::string& text) {
  return base::printable(fmt::format("      \"{}\": {}  {}", key, value, text)) + "\n";
}

std::string slider_id_lines(const script::Slider& slider, i18n::Language language) {
  const std::string& label = slider.label.in(language);
  if (slider.cases.empty()) {
    return choice_id_line("play", fmt::format(R"([{{"{}": {}}}])", slider.id, slider.start),
                          i18n::tr(language, "lecture.ids.range", label, slider.from, slider.to, slider.step));
  }
  std::string lines;
  for (const script::SliderCase& one : slider.cases) {
    lines += choice_id_line("play", fmt::format(R"([{{"{}": "{}"}}])", slider.id, one.id),
                            label + i18n::tr(language, "common.colon") + one.title.in(language));
  }
  return lines;
}

std::string step_id_lines(size_t number, const course::Beat& step, i18n::Language language) {
  const std::string& headline = step.headline.in(language);
  std::string lines =
      slide_id_line(number, step.id, headline.empty() ? course::plain_text(step.text.in(language)) : headline);
  if (step.predict) lines += choice_id_line("vote", R"("once")", step.predict->ask.in(language));
  if (!step.direction || !step.direction->turn) return lines;
  for (const script::Choice& choice : step.direction->turn->choices) {
    if (choice.has_outcome())
      lines += choice_id_line("play", fmt::format(R"(["{}"])", choice.id), choice.label.in(language));
  }
  for (const script::Slider& slider : step.direction->turn->vary.sliders) lines += slider_id_lines(slider, language);
  return lines;
}

}  // namespace

std::string lesson_ids_text(const course::Lesson& lesson, i18n::Language language) {
  std::string text = base::printable(lesson.id + "  " + lesson.title.in(language)) + "\n";
  size_t number = 0;
  for (const course::StepPlace& place : course::script_steps(lesson))
    text += step_id_lines(++number, course::step_at(lesson, place), language);
  if (!lesson.route.compare.empty())
    text += slide_id_line(number + 1, course::kComparisonId, i18n::tr(language, "route.compare"));
  return text;
}

std::string checkpoint_ids_text(const course::Checkpoint& paper, i18n::Language language) {
  std::string text;
  size_t number = 0;
  for (const course::CheckpointQuestion& question : paper.questions)
    text += slide_id_line(++number, question.id, question.ask.in(language));
  return text;
}

}  // namespace lockstep::lecture
