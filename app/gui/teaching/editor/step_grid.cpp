#include "gui/teaching/editor/step_grid.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "course/lecture/plan_edits.h"
#include "course/lecture/step_notes.h"
#include "gui/model/commands/display.h"
#include "gui/study/page/links.h"
#include "gui/widgets/flow.h"

namespace lockstep::editor {
namespace {

constexpr float kStepWidthEmMin = 8.6F;
constexpr float kStepPictureShape = 0.54F;  // its height, as a share of its width
constexpr float kStepLineEm = 1.15F;
constexpr size_t kStepLines = 2;

/// In the corner of a step's picture. Each click leads to the next of no vote, one vote and two.
/// True if the pointer is on it.
bool draw_vote_mark(const Editing& editing, size_t step, const std::string& id, scene::Rect picture) {
  static constexpr auto kLabels = std::to_array<i18n::Key>({"editor.add_vote", "editor.vote", "editor.vote_twice"});
  const gui::Ui& ui = editing.ui;
  const lecture::Votes votes = lecture::votes_at(editing.entry(), id);
  const bool is_marked = votes != lecture::Votes::kNone;
  const std::string label = editing.frame.words(kLabels.at(static_cast<size_t>(votes)));
  const gui::Style style = {
      scene::Font::kBold, gui::Level::kSmall, {is_marked ? scene::Role::kBackground : scene::Role::kWarn}};
  const float margin = ui.em(0.3F);
  const float width = std::ceil(ui.width(label, style)) + ui.em(1);
  const scene::Rect pill = {picture.right() - margin - width, picture.y + margin, width, ui.em(1.3F)};
  ui.fill(pill, {is_marked ? scene::Role::kWarn : scene::Role::kCard}, pill.h / 2);
  ui.outline(pill, scene::Role::kWarn, pill.h / 2);
  ui.text(label, pill, style, scene::Align::kCenter);
  scene::Rect target = pill.inset(-margin);
  target.h = std::max(target.h, ui.touch_px);
  const gui::Touched touched =
      touch(ui, {.id = "editor/vote/" + std::to_string(step + 1), .rect = target, .text = label, .explained = true});
  const bool is_pressed = editing.walk.step(ui, touched.clicked);
  const auto next = static_cast<lecture::Votes>((static_cast<size_t>(votes) + 1) % kLabels.size());
  if (is_pressed) editing.change_entry([id, next](nlohmann::json& entry) { lecture::set_votes(entry, id, next); });
  return touched.hovered || touched.held;
}

/// The last line has the rest, and is cut.
void draw_step_caption(const gui::Ui& ui, const std::string& text, scene::Rect line, gui::Style style) {
  const std::string first = wrap_lines(ui, text, style, line.w).front();
  ui.text(first, line, style);
  line.y += line.h;
  const size_t rest = text.find_first_not_of(' ', first.size());
  if (rest != std::string::npos) ui.text(text.substr(rest), line, style);
}

}  // namespace

void StepGrid::draw(const Editing& editing) {
  const gui::Ui& ui = editing.ui;
  const std::vector<std::string> ids = lecture::slide_ids(*editing.part().whole);
  const scene::Rect room = gui::cursor_row(0);
  const float spacing = ui.em(page::kSpacingEm);
  const float columns = std::max(1.0F, std::floor((room.w + spacing) / (ui.em(kStepWidthEmMin) + spacing)));
  const float pitch = (room.w + spacing) / columns;
  scene::Rect box = {room.x, room.y + 1, std::floor(pitch - spacing), 0};
  box.h = std::round(kStepPictureShape * box.w) + ui.em(0.25F) + kStepLines * ui.em(kStepLineEm);
  const bool was_on_mark = std::exchange(is_on_mark_, false);
  for (size_t step = 0; step < ids.size(); ++step) {
    const size_t column = step % static_cast<size_t>(columns);
    box.x = room.x + std::floor(static_cast<float>(column) * pitch);
    if (column == 0 && step > 0) box.y += box.h + spacing;
    draw_step(editing, step, ids[step], box);
  }
  if (was_on_mark != is_on_mark_) editing.frame.redraw_in(0);  // The hint is drawn before the steps.
  page::go_below(ui, {room.x, box.y, room.w, box.h}, 0);
}

void StepGrid::draw_step(const Editing& editing, size_t step, const std::string& id, scene::Rect box) {
  constexpr scene::Ink kVeil = {.role = scene::Role::kBackground, .opacity = 0.65F};
  const gui::Ui& ui = editing.ui;
  const lecture::Part& part = editing.part();
  const bool is_in_range = first_ ? first_ == step : part.range.contains(step);
  const scene::Rect picture = {box.x + 1, box.y, box.w - 2, std::round(kStepPictureShape * box.w)};
  const float corner = ui.em(0.35F);
  ui.fill(picture, {scene::Role::kBackground}, corner);
  editing.pictures.draw(editing.frame, part.whole, step, picture.inset(corner));
  if (!is_in_range && !first_) ui.fill(picture, kVeil, corner);
  ui.outline(picture, is_in_range ? scene::Role::kAccent : scene::Role::kLine, corner, is_in_range ? 2 : 1);
  const std::string caption = std::to_string(step + 1) + " · " + step_headline(ui, *part.whole, step);
  draw_step_caption(ui, caption, {box.x, picture.bottom() + ui.em(0.25F), box.w, ui.em(kStepLineEm)},
                    is_in_range ? gui::small_text() : gui::kSmallDim);

  const auto is_asked_here = [&](const assessment::ScoredQuestion& question) {
    return lecture::slide_ids(*part.lesson).at(question.number - 1) == id;
  };
  const bool asks = !first_ && std::any_of(part.questions.begin(), part.questions.end(), is_asked_here);
  const bool is_on_mark = asks && draw_vote_mark(editing, step, id, picture);
  is_on_mark_ = is_on_mark_ || is_on_mark;
  const scene::Rect target = is_on_mark ? scene::Rect{box.x, picture.bottom(), box.w, box.h - picture.h} : box;
  const gui::Touched touched =
      touch(ui, {.id = "editor/step/" + std::to_string(step + 1), .rect = target, .text = caption, .explained = true});
  ui.highlight(picture, false, touched.hovered, corner);
  if (editing.walk.step(ui, touched.clicked)) choose(editing, step);
  if (touched.hovered) tooltip(ui, caption);
}

void StepGrid::choose(const Editing& editing, size_t step) {
  if (!first_) {
    first_ = step;
    return;
  }
  const lecture::StepRange range = {std::min(*first_, step), std::max(*first_, step)};
  first_.reset();
  const auto whole = editing.part().whole;
  const std::vector<std::string> ids = lecture::slide_ids(*whole);
  if (const auto checked = lecture::range_between(*whole, ids[range.first], ids[range.last], {}); !checked)
    return editing.frame.ask(gui::cmd::ShowNotice{checked.problems().front().message});
  const lecture::StepRange presented = lecture::presentable_range(*whole, range);
  if (presented != range) editing.frame.ask(gui::cmd::ShowNotice{editing.frame.words("editor.comparison_left_out")});
  editing.change_entry([whole, presented](nlohmann::json& entry) { lecture::set_range(entry, *whole, presented); });
}

}  // namespace lockstep::editor
