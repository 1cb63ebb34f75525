#include "gui/teaching/lecture/text_slide_panel.h"

#include <algorithm>
#include <cmath>

#include "course/lecture/homework_slide.h"
#include "gui/model/panel.h"
#include "gui/player/stop/content.h"
#include "gui/teaching/presenting/presenter_bar.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#if LOCKSTEP_WITH_CLASSROOM
#include "gui/teaching/vote/qr_view.h"
#endif

namespace lockstep::gui {
namespace {

/// The title takes the place of a question in the type scale.
stop::Blocks text_slide_blocks(const Frame& frame, const lecture::Part& part) {
  const i18n::Language language = frame.ui.language;
  stop::Block title = stop::strong(part.title.in(language));
  title.runs.front().style.ink.role = scene::Role::kAccent;
  const stop::Block text = {.markdown = part.text.value_or(i18n::Text()).in(language)};
  if (!part.shows_homework) return {title, text};
  const auto& homework = frame.model<lecture::HomeworkSlide>();
  stop::Blocks blocks = {title};
  for (const i18n::Text& item : homework.items) blocks.push_back({.runs = {{"•  ", kDimText}, {item.in(language)}}});
  blocks.push_back(text);
  blocks.push_back({.runs = {{homework.instruction.in(language), kDimText}}});
  blocks.push_back(stop::strong(homework.target.in(language),
                                homework.link.empty() ? layout::Size::kNarration : layout::Size::kSmall));
  return blocks;
}

/// At the right of `room`. Returns the width that it takes.
float draw_homework_code([[maybe_unused]] const Frame& frame, [[maybe_unused]] scene::Rect room) {
#if LOCKSTEP_WITH_CLASSROOM
  const std::string& link = frame.model<lecture::HomeworkSlide>().link;
  const live::QrCode& code = qr_code_of(link);
  if (code.size == 0) return 0;
  constexpr float kWidthShareMax = 0.38F;
  const float side = qr_side(code, std::min(kWidthShareMax * room.w, room.h));
  const scene::Rect square = {room.right() - side, std::round(room.center().y - side / 2), side, side};
  draw_qr_code(frame.ui, code, {square.x, square.y}, side);
  touch(frame.ui, {.id = "slide/code", .rect = square, .text = link});
  return side + frame.ui.em(1.5F);
#else
  return 0;
#endif
}

void draw_text_slide(const Frame& frame, scene::Rect rect) {
  const lecture::Part& part = frame.model<lecture::Plan>().parts.at(frame.view.presenter.text_slide.value_or(0));
  const Ui& ui = frame.ui;
  draw_presenter_strip(frame, ImGui::GetIO().DisplaySize.x);
  const Pane pane(ui, {.id = "text slide", .rect = rect, .role = scene::Role::kBackground});
  scene::Rect room = {rect.x + ui.em(3), rect.y + ui.em(1.5F), rect.w - ui.em(6), rect.h - ui.em(3)};
  if (part.shows_homework) room.w -= draw_homework_code(frame, room);

  const stop::Blocks blocks = text_slide_blocks(frame, part);
  layout::ColumnStyle setting = {.scale = {.reading = ui.px, .question = slide_title_px(ui.px)},
                                 .is_tight = part.shows_homework};
  float spare = 0;
  for (const float px : {presenter_question_px(ui.px), ui.px, presenter_small_px(ui.px)}) {
    setting.scale.narration = px;
    spare = room.h - layout::height_of(ui, setting, blocks, room.w);
    if (spare >= 0) break;
  }
  const Scroll scroll("text slide content", room, 0);
  constexpr float kSpareAboveShare = 0.4F;
  ImGui::Dummy({1, std::max(0.0F, std::floor(kSpareAboveShare * spare))});
  layout::draw_blocks(ui, setting, blocks, {});
}

}  // namespace

float slide_title_px(float px) {
  constexpr float kTitleEm = 2.1F;
  return std::round(kTitleEm * px);
}

std::unique_ptr<Panel> text_slide_panel() { return make_panel("text slide", Place::kTextSlide, draw_text_slide); }

}  // namespace lockstep::gui
