// Draws the overview over the presentation: the parts, the selected part's steps, and the picture of one step.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "gui/model/commands/presenter.h"
#include "gui/model/panel.h"
#include "gui/teaching/lecture/overview.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/teaching/lecture/step_preview.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/pane.h"

namespace lockstep::gui {
namespace {

/// Lists the lecture's parts and steps over the slide, so that the teacher can jump to one.
class OverviewPanel {
 public:
  void draw(const Frame& frame, scene::Rect rect) {
    const bool was_open = std::exchange(is_open_, frame.view.presenter.overview);
    if (!is_open_) return;
    const auto& overview = frame.model<Overview>();
    if (!was_open) in_steps_ = true;
    selected_ = overview.selected;
    scrolls_ = was_open ? std::max(0, scrolls_ - 1) : kScrollFrames;
    move_with_keys(frame, overview);

    Ui ui = frame.ui;
    ui.px = presenter_small_px(ui.px);
    ui.rested = true;  // Presenter mode has no other tooltips.
    const Pane pane(ui, {.id = "overview", .rect = rect, .over = true});
    const scene::Rect room = rect.inset(ui.em(1));
    ui.text(frame.word("overview.title"), {room.x + ui.em(1), room.y, room.w, ui.em(2)}, kTitleText);
    const float footer = ui.row_height() + ui.em(0.6F);
    const float preview = room.w >= ui.em(kWithPreviewEm) ? std::round(kPreviewShare * room.w) : 0;
    const float lists = room.w - preview;
    const scene::Rect parts = {room.x, room.y + ui.em(2.6F), std::round(0.42F * lists), room.h - ui.em(2.6F) - footer};
    const scene::Rect steps = {parts.right() + ui.em(1), parts.y, lists - parts.w - ui.em(1), parts.h};
    draw_edge(ui, {parts.x, parts.y, parts.w + ui.em(0.5F), parts.h}, Edge::kRight);
    draw_parts(frame, ui, parts);
    const size_t pointed = draw_steps(frame, ui, steps);
    if (preview > 0) draw_preview(frame, ui, pointed, {steps.right() + ui.em(1), steps.y, preview - ui.em(1), steps.h});
    const Scroll scroll("overview buttons", {room.x, room.bottom() - ui.row_height(), room.w, footer}, 0);
    draw_buttons(frame, ui);
  }

 private:
  static constexpr int kScrollFrames = 2;  // A new list knows its height only in its second frame.
  static constexpr float kWithPreviewEm = 64;
  static constexpr float kPreviewShare = 0.4F;

  void select(const Frame& frame, OverviewPlace place) {
    selected_ = place;
    frame.ask(cmd::SelectInOverview{place});
  }

  void select_part(const Frame& frame, size_t part) {
    const OverviewPlace current = frame.model<Overview>().current;
    select(frame, part == current.part ? current : OverviewPlace{part, 0});
  }

  void move_with_keys(const Frame& frame, const Overview& overview) {
    const auto pressed = [&](const char* key) { return was_pressed(frame.presses, key); };
    in_steps_ = (in_steps_ || pressed("right")) && !pressed("left");
    const size_t steps = std::max<size_t>(overview.parts[selected_.part].steps.size(), 1);
    const size_t last = (in_steps_ ? steps : overview.parts.size()) - 1;
    const size_t from = in_steps_ ? selected_.step : selected_.part;
    size_t to = from;
    const size_t times = frame.presses.size();  // A frame has one key, but may have it several times.
    if (pressed("down") || pressed("pagedown")) to = std::min(from + times, last);
    if (pressed("up") || pressed("pageup")) to = from - std::min(from, times);
    if (pressed("home")) to = 0;
    if (pressed("end")) to = last;
    if (to == from) return;
    scrolls_ = kScrollFrames;
    if (in_steps_) return select(frame, {selected_.part, to});
    select_part(frame, to);
  }

  /// The selected row of the list that has the keyboard gets an outline.
  bool draw_row(const Ui& ui, RowSpec spec, bool has_keyboard) const {
    const float room = ImGui::GetContentRegionAvail().x - ui.width(spec.note, kSmallDim) - ui.em(3);
    if (ui.width(spec.text, spec.style) > room) {
      for (const std::string& line : wrap_lines(ui, spec.text, kBodyText, ui.em(30)))
        spec.tooltip += (spec.tooltip.empty() ? "" : "\n") + line;
    }
    const bool clicked = row(ui, spec);
    if (!spec.on) return clicked;
    const ImVec2 from = ImGui::GetItemRectMin();
    const ImVec2 to = ImGui::GetItemRectMax();
    if (has_keyboard) ImGui::GetWindowDrawList()->AddRect(from, to, ui.color(scene::Role::kAccent), 0, 0, 2);
    if (scrolls_ > 0) ImGui::SetScrollFromPosY((from.y + to.y) / 2 - ImGui::GetWindowPos().y, 0.5F);
    return clicked;
  }

  void draw_parts(const Frame& frame, const Ui& ui, scene::Rect rect) {
    const auto& overview = frame.model<Overview>();
    const Scroll scroll("overview parts", rect, 0);
    for (size_t i = 0; i < overview.parts.size(); ++i) {
      const OverviewPart& part = overview.parts[i];
      const Style style = i == overview.current.part ? kStrongText : kBodyText;
      const RowSpec spec = {.id = "overview/part/" + std::to_string(i + 1),
                            .text = part.title.in(ui.language),
                            .note = part.minutes.in(ui.language),
                            .on = i == selected_.part,
                            .style = part.file.empty() && !part.text_slide ? kDimText : style};
      if (!draw_row(ui, spec, !in_steps_)) continue;
      in_steps_ = false;
      scrolls_ = kScrollFrames;
      select_part(frame, i);
    }
  }

  /// Returns the step under the moving pointer, or else the selected one.
  size_t draw_steps(const Frame& frame, const Ui& ui, scene::Rect rect) const {
    const auto& overview = frame.model<Overview>();
    const OverviewPart& part = overview.parts[selected_.part];
    const Scroll scroll("overview steps", rect, 0);
    size_t pointed = selected_.step;
    const auto add = [&](size_t step, RowSpec spec) {
      spec.on = step == selected_.step;
      if (draw_row(ui, std::move(spec), in_steps_)) frame.ask(cmd::JumpFromOverview{{selected_.part, step}});
      if (ImGui::IsItemHovered() && frame.view.presenter.shows_controls) pointed = step;
    };
    if (part.steps.empty()) {
      const i18n::Key text = part.text_slide     ? "overview.slide"
                             : part.file.empty() ? "overview.no_slides"
                                                 : "overview.run";
      add(0, {.id = "overview/step/1", .text = frame.words(text)});
    }
    for (size_t i = 0; i < part.steps.size(); ++i) {
      const OverviewStep& step = part.steps[i];
      const bool is_current = selected_.part == overview.current.part && i == overview.current.step;
      const Style style = step.spoils ? kDimText : kBodyText;
      add(i, {.id = "overview/step/" + std::to_string(i + 1),
              .text = std::to_string(part.first_number + i) + "  " + shown_text(ui, part, step),
              .note = is_current ? frame.words("overview.current") : step.kind.in(ui.language),
              .style = is_current ? kStrongText : style});
    }
    return pointed;
  }

  static std::string shown_text(const Ui& ui, const OverviewPart& part, const OverviewStep& step) {
    if (!step.spoils) return step.text.in(ui.language);
    return i18n::tr(ui.language, "overview.hidden", part.first_number + *step.spoils - 1);
  }

  void draw_preview(const Frame& frame, const Ui& ui, size_t index, scene::Rect rect) {
    const OverviewPart& part = frame.model<Overview>().parts[selected_.part];
    if (index >= part.steps.size()) return;
    const OverviewStep& step = part.steps[index];
    if (step.spoils || !step.stop) return;
    const Scroll scroll("overview preview", rect, 0);
    constexpr float kHeightShare = 0.75F;
    preview_.draw(ui, part.lesson, *step.stop, take_row(std::round(kHeightShare * rect.h)));
    gap(ui, 0.5F);
    paragraph(ui, step.text.in(ui.language), kStrongText);
  }

  void draw_buttons(const Frame& frame, const Ui& ui) const {
    ButtonRow buttons(ui, frame.presses);
    if (buttons.add({.id = "overview/go", .text = frame.words("overview.go"), .primary = true}, "enter"))
      frame.ask(cmd::JumpFromOverview{selected_});
    if (buttons.add({.id = "overview/close", .text = frame.words("overview.close")}, "escape"))
      frame.ask(cmd::ToggleOverview{});
    if (buttons.add({.id = "overview/afresh", .text = frame.words("lecture.afresh")}, kStartAfreshKey))
      frame.ask(cmd::StartAfresh{});
    buttons.say(frame.word("overview.hint"), kSmallDim);
  }

  OverviewPlace selected_;
  StepPreview preview_;
  bool is_open_ = false;
  bool in_steps_ = true;  ///< the arrow keys move among the steps, not the parts
  int scrolls_ = 0;       ///< frames in which the lists still scroll to the selection
};

}  // namespace

std::unique_ptr<Panel> overview_panel() { return make_panel<OverviewPanel>("overview", Place::kOverview); }

}  // namespace lockstep::gui
