#include "gui/teaching/editor/step_pictures.h"

#include <utility>

#include "gui/study/page/thumbnail.h"
#include "storyboard/describe.h"

namespace lockstep::editor {
namespace {

/// Empty for a step that shows a listing. A comparison has its last side.
scene::Scene step_thumbnail(const course::Lesson& lesson, const course::Script& script, size_t step) {
  const storyboard::Reader reader = {.audience = storyboard::Audience::kPaper};
  storyboard::Stop stop;
  if (step == script.steps.size() && !script.comparison.empty())
    stop = describe(storyboard::comparison_of(lesson, script), reader);
  for (size_t index = 0; index < script.stops.size(); ++index) {
    if (script.stops[index].step == step && script.stops[index].narrates)
      stop = describe(storyboard::place_of(lesson, script, index), reader);
  }
  if (stop.figures.empty()) return {};
  return page::thumbnail_of(stop.figures.back().still().draw);
}

}  // namespace

void StepPictures::draw(const gui::Frame& frame, const std::shared_ptr<const course::Lesson>& lesson, size_t step,
                        scene::Rect box) {
  constexpr size_t kMadePerFrameMax = 4;
  if (gui::visible_part(box).h <= 0) return;
  if (std::exchange(frame_, ImGui::GetFrameCount()) != ImGui::GetFrameCount()) made_ = 0;
  Pictured& pictured = lessons_[lesson->id + " " + lesson->file];
  if (!pictured.steps.contains(step)) {
    if (++made_ > kMadePerFrameMax) return frame.redraw_in(0);
    if (pictured.lesson == nullptr) pictured = {lesson, course::compile_script(lesson)};
    pictured.steps[step] =
        pictured.script.problem ? scene::Scene() : step_thumbnail(*pictured.lesson, pictured.script, step);
  }
  page::paint_thumbnail(frame.ui, pictured.steps.at(step), box);
}

}  // namespace lockstep::editor
