#include "gui/teaching/lecture/step_preview.h"

#include <algorithm>

#include "gui/widgets/painter.h"
#include "storyboard/board.h"

namespace lockstep::gui {

PreviewedLesson::PreviewedLesson(const course::Lesson& copied)
    : lesson(std::make_shared<const course::Lesson>(copied)), script(course::compile_script(lesson)) {}

std::optional<size_t> PreviewedLesson::stop_of(const course::StepPlace& step) const {
  for (size_t stop = 0; !script.problem && stop < script.stops.size(); ++stop) {
    if (script.stops[stop].narrates && script.steps[script.stops[stop].step].place == step) return stop;
  }
  return std::nullopt;
}

std::optional<course::StepPlace> PreviewedLesson::answered_at(const course::StepPlace& step) const {
  for (const course::ScriptStop& stop : script.stops) {
    if (!stop.verdict) continue;
    for (size_t later = *stop.verdict + 1; later <= std::max(stop.step, stop.pictured); ++later) {
      if (script.steps[later].place == step) return script.steps[*stop.verdict].place;
    }
  }
  return std::nullopt;
}

void StepPreview::draw(const Ui& ui, const std::shared_ptr<const PreviewedLesson>& lesson, size_t stop,
                       scene::Rect rect) {
  constexpr float kTextShare = 0.9F;
  const views::Look look = {.measure = &ui.fonts,
                            .size = {rect.w, rect.h},
                            .px = ui.em(kTextShare),
                            .language = ui.language,
                            .captioned = false};
  if (lesson != lesson_ || stop != stop_ || look != look_ || ui.fonts.generation() != font_generation_) {
    lesson_ = lesson;
    stop_ = stop;
    look_ = look;
    font_generation_ = ui.fonts.generation();
    const storyboard::Stop described =
        storyboard::Board(*lesson->lesson, lesson->script, ui.language).described(stop, storyboard::Audience::kPaper);
    scene_ = described.figures.empty() ? scene::Scene() : flatten(described.figures.front().still().draw(look));
  }
  if (scene_.shapes.empty()) return;
  ui.fill(rect, {scene::Role::kBackground});
  paint(ui, scene_, {rect.x, rect.y});
  ui.outline(rect, scene::Role::kLine, 0);
  if (ui.items.listening()) ui.items.add({.id = "overview/picture", .rect = rect});
}

}  // namespace lockstep::gui
