#include "gui/study/page/lesson_pictures.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "course/lesson/reading.h"
#include "course/lesson/route.h"
#include "gui/model/trusted_reading.h"
#include "gui/study/page/links.h"
#include "gui/study/page/thumbnail.h"
#include "gui/widgets/painter.h"
#include "play/run.h"
#include "storyboard/board.h"
#include "storyboard/labels.h"
#include "storyboard/stills.h"

namespace lockstep::page {
namespace {

/// The picture in the middle of the run.
scene::Scene thumbnail_scene(const course::Lesson& lesson, const course::Script& script) {
  return thumbnail_of([&](const views::Look& look) {
    return storyboard::Board(lesson, script, look.language).picture(script.stops.size() / 2, look, false);
  });
}

bool shows_one_client(const script::Direction& direction) {
  constexpr std::string_view kClients = "/clients/";
  std::set<std::string> clients;
  for (const std::string& pointer : direction.show) {
    if (pointer.starts_with(kClients)) clients.insert(pointer.substr(0, pointer.find('/', kClients.size())));
  }
  return clients.size() == 1;
}

/// The first stop that asks the learner something: the situation is set up, and its outcome is not shown yet.
/// One client alone leaves the picture almost empty, so a later question with more clients is preferred.
size_t problem_stop(const storyboard::Board& board) {
  std::optional<size_t> first;
  for (size_t stop = 0; stop < board.script().stops.size(); ++stop) {
    if (!board.has_picture(stop) || (!board.step(stop).answer && board.turn(stop) == nullptr)) continue;
    if (!shows_one_client(board.direction(stop))) return stop;
    first = first.value_or(stop);
  }
  return first.value_or(0);
}

/// A listing and the notes on it would crowd so small a picture.
scene::Scene problem_scene(const course::Lesson& lesson, const course::Script& script, const views::Look& look) {
  const storyboard::Board board(lesson, script, look.language);
  const size_t stop = problem_stop(board);
  const storyboard::StopPicture still = board.still(stop, /*with_controls=*/false);
  if (still.shown.code.empty()) return flatten(still.draw(look));
  views::VisibleItems shown = still.shown;
  shown.view = views::Kind::kStage;
  shown.code.clear();
  shown.notes.clear();
  return flatten(storyboard::still_of(board.run(stop), script.stops[stop].at, std::move(shown)).draw(look));
}

}  // namespace

LessonPictures::Pictured* LessonPictures::find(const gui::Frame& frame, const std::string& lesson_file,
                                               scene::Rect box) {
  if (gui::visible_part(box).h <= 0 || frame.view.is_starting) return nullptr;
  if (const auto known = lessons_.find(lesson_file); known != lessons_.end())
    return known->second.lesson == nullptr ? nullptr : &known->second;
  const bool is_first_frame = busy_frame_ < 0;
  const bool is_busy = busy_frame_ == ImGui::GetFrameCount();
  busy_frame_ = ImGui::GetFrameCount();
  if (is_first_frame || is_busy) {
    frame.redraw_in(0);
    return nullptr;
  }
  Pictured& pictured = lessons_[lesson_file];
  auto read = gui::read_trusted([&] { return course::load_lesson(lesson_file); });
  if (!read || !storyboard::is_directed(read.value())) return nullptr;
  const auto lesson = std::make_shared<const course::Lesson>(std::move(read.value()));
  const scenario::Scenario& played = course::scenario_of(*lesson, lesson->route.segments.front().variant);
  pictured.script = course::compile_segment(lesson, 0, play::play_to_end(played));
  if (pictured.script.problem || pictured.script.stops.empty()) return nullptr;
  pictured.lesson = lesson;
  return &pictured;
}

void LessonPictures::draw_thumbnail(const gui::Frame& frame, const std::string& lesson_file, scene::Rect box) {
  constexpr float kMarginEm = 0.25F;
  frame.ui.fill(box, {scene::Role::kBackground}, frame.ui.em(kMarginEm));
  box = box.inset(frame.ui.em(kMarginEm));
  Pictured* pictured = find(frame, lesson_file, box);
  if (pictured == nullptr) return;
  if (pictured->thumbnail.shapes.empty()) pictured->thumbnail = thumbnail_scene(*pictured->lesson, pictured->script);
  paint_thumbnail(frame.ui, pictured->thumbnail, box);
}

float LessonPictures::draw_problem(const gui::Frame& frame, const std::string& lesson_file, scene::Rect column) {
  constexpr float kHeightEm = 15.5F;
  constexpr float kUprightHeightEm = 23;
  constexpr float kLeastShare = 0.8F;
  const gui::Ui& ui = frame.ui;
  const float px = ui.font(gui::kSmallDim).px;
  views::Look look = {.measure = &ui.fonts,
                      .size = {column.w, 0},
                      .px = px,
                      .language = ui.language,
                      .captioned = false,
                      .least_px = std::max(ui.least_px, kLeastShare * ui.px),
                      .has_extras = false};
  column.h = ui.em(look.is_narrow() ? kUprightHeightEm : kHeightEm);
  look.size.h = column.h;
  ui.fill(column, {scene::Role::kBackground}, ui.em(kCornerEm));
  ui.outline(column, scene::Role::kLine, ui.em(kCornerEm));
  Pictured* pictured = find(frame, lesson_file, column);
  if (pictured == nullptr) return column.h;
  if (pictured->look != look || pictured->font_generation != ui.fonts.generation()) {
    pictured->look = look;
    pictured->font_generation = ui.fonts.generation();
    pictured->problem = problem_scene(*pictured->lesson, pictured->script, look);
  }
  gui::paint(ui, pictured->problem, {column.x, column.y});
  if (ui.items.listening()) ui.items.add({.id = "page/picture", .rect = gui::visible_part(column)});
  return column.h;
}

}  // namespace lockstep::page
