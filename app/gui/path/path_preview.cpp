#include "gui/path/path_preview.h"

#include <algorithm>
#include <string>
#include <utility>

#include "course/lesson/reading.h"
#include "course/lesson/route.h"
#include "gui/bundled/trusted_reading.h"
#include "play/run.h"

namespace lockstep::gui {

const scene::Scene& PathPreview::scene(const Frame& frame, const std::string& lesson_file, float width) {
  if (!script_) {
    script_.emplace();
    auto lesson = read_trusted([&] { return course::load_lesson(lesson_file); });
    if (lesson && storyboard::is_directed(lesson.value())) {
      lesson_ = std::make_shared<const course::Lesson>(std::move(lesson.value()));
      const scenario::Scenario& played = course::scenario_of(*lesson_, lesson_->route.segments.front().variant);
      script_ = course::compile_segment(lesson_, 0, play::play_to_end(played));
    }
  }
  const Ui& ui = frame.ui;
  const float px = frame.stage_px;
  const views::Look look = {&ui.fonts, {width, px * views::height_em(false)}, px, ui.language, false, ui.least_px};
  if (look != look_ || ui.fonts.generation() != font_generation_) compose(look);
  look_ = look;
  font_generation_ = ui.fonts.generation();
  return scene_;
}

void PathPreview::compose(const views::Look& look) {
  scene_ = {};
  if (lesson_ == nullptr || !script_) return;
  const storyboard::Board board(*lesson_, *script_, look.language);
  for (size_t stop = 0; stop < script_->stops.size() && scene_.shapes.empty(); ++stop) {
    const script::Turn* turn = board.turn(stop);
    if (turn != nullptr && turn->kind == script::TurnKind::kAct) scene_ = flatten(board.picture(stop, look, true));
  }
  scene_.size.h = 0;  // Without the room that later steps need.
  for (const scene::Region& region : scene_.regions)
    scene_.size.h = std::max(scene_.size.h, region.rect.bottom() + look.px);
}

}  // namespace lockstep::gui
