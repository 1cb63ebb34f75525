#include "gui/lecture/text_slide_panel.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "course/lecture/lecture.h"
#include "gui/panels/panel.h"
#include "gui/panels/presenter_bar.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/prose_view.h"
#if LOCKSTEP_WITH_CLASSROOM
#include "gui/vote/qr_view.h"
#endif

namespace lockstep::gui {
namespace {

class TextSlidePanel {
 public:
  void draw(const Frame& frame, scene::Rect rect) {
    const size_t index = frame.view.presenter.text_slide.value_or(0);
    const lecture::Part& part = frame.model<lecture::Plan>().parts.at(index);
    const Ui& ui = frame.ui;
    draw_presenter_strip(frame, ImGui::GetIO().DisplaySize.x);
    const Pane pane(ui, {.id = "text slide", .rect = rect, .role = scene::Role::kBackground});
    scene::Rect room = {rect.x + ui.em(3), rect.y + ui.em(1.5F), rect.w - ui.em(6), rect.h - ui.em(3)};
    if (part.shows_homework) room.w -= draw_code(frame, room);
    if (const Fitted slide = {index, room.w, room.h, ui.px, ui.language}; std::exchange(fitted_, slide) != slide)
      shrunk_ = 0;

    // The height is known only once the slide is drawn, so the next frame centers it or makes its text smaller.
    const Scroll scroll("text slide content", room, 0);
    ImGui::Dummy({1, std::max(0.0F, std::floor(0.4F * (room.h - height_)))});
    const float top = ImGui::GetCursorScreenPos().y;
    draw_content(frame, part);
    const float height = ImGui::GetCursorScreenPos().y - top;
    const bool shrinks = height > room.h && shrunk_ < 2;
    shrunk_ += shrinks ? 1 : 0;
    if (std::exchange(height_, height) != height || shrinks) frame.redraw_in(0);
  }

 private:
  using Fitted = std::tuple<size_t, float, float, float, i18n::Language>;  // part, width, height, font size

  void draw_content(const Frame& frame, const lecture::Part& part) const {
    Ui ui = frame.ui;
    ui.px = slide_title_px(frame.ui.px);
    paragraph(ui, part.title.in(ui.language), {.font = scene::Font::kBold, .ink = {.role = scene::Role::kAccent}});
    gap(ui, 0.4F);
    const float px = frame.ui.px;
    ui.px = shrunk_ == 0 ? presenter_question_px(px) : shrunk_ == 1 ? px : presenter_small_px(px);
    if (part.shows_homework) draw_items(frame, ui);
    draw_prose(ui, part.text.value_or(i18n::Text()).in(ui.language));
    if (part.shows_homework) draw_source(frame, ui);
  }

  static void draw_items(const Frame& frame, const Ui& ui) {
    for (const i18n::Text& item : frame.model<HomeworkSlide>().items)
      paragraph(ui, item.in(ui.language), {}, {.indent = ui.em(1.2F), .marker = "•"});
    gap(ui, 0.5F);
  }

  static void draw_source(const Frame& frame, const Ui& ui) {
    const auto& homework = frame.model<HomeworkSlide>();
    const bool has_link = !homework.link.empty();
    gap(ui, 0.5F);
    paragraph(ui, frame.word(has_link ? "lecture.homework.link" : "lecture.homework.file"), kDimText);
    paragraph(has_link ? frame.ui : ui, has_link ? homework.link : homework.file_name, kStrongText);
  }

  /// At the right of `room`. Returns the width that it takes.
  float draw_code([[maybe_unused]] const Frame& frame, [[maybe_unused]] scene::Rect room) {
#if LOCKSTEP_WITH_CLASSROOM
    const std::string& link = frame.model<HomeworkSlide>().link;
    if (link != link_) code_ = live::qr_code(link_ = link);
    if (link.empty() || code_.size == 0) return 0;
    const float side = qr_side(code_, std::min(0.38F * room.w, room.h));
    const scene::Rect square = {room.right() - side, std::round(room.center().y - side / 2), side, side};
    draw_qr_code(frame.ui, code_, {square.x, square.y}, side);
    touch(frame.ui, {.id = "slide/code", .rect = square, .text = link});
    return side + frame.ui.em(1.5F);
#else
    return 0;
#endif
  }

  Fitted fitted_;
  int shrunk_ = 0;    ///< by how many sizes
  float height_ = 0;  ///< of the content, in the last frame
#if LOCKSTEP_WITH_CLASSROOM
  std::string link_;
  live::QrCode code_;
#endif
};

}  // namespace

float slide_title_px(float px) { return std::round(2.1F * px); }

std::unique_ptr<Panel> text_slide_panel() { return make_panel<TextSlidePanel>("text slide", Place::kTextSlide); }

}  // namespace lockstep::gui
