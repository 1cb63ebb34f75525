#include "gui/player/stop/stop_view.h"

#include <fmt/format.h>

#include "gui/model/commands/navigation.h"
#include "gui/model/titles.h"
#include "gui/player/turns/turn_state.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/pane.h"

namespace lockstep::stop {

void StopView::begin(const layout::TypeScale& scale, const gui::Layout& usual, bool scrolls) {
  if (!std::exchange(was_drawn_, false)) id_.clear();
  scale_ = scale;
  usual_ = usual;
  scrolls_ = scrolls_ || scrolls;
}

void StopView::draw(const gui::Frame& frame, Content content) {
  const gui::View& view = frame.view;
  const bool is_page = view.screen.subject == screen::Subject::kPage;
  if (is_page && content.exits.empty()) {
    const std::string text =
        view.below == gui::Page::kOverview ? gui::chapter_return_label(frame) : frame.words("stop.close");
    content.exits.push_back(
        asks(frame, {.id = "page/close", .text = text, .icon = gui::Icon::kFold, .on = true}, gui::cmd::Close{}));
  }
  if (view.presenter.on()) {
    toolbars_.draw_presenter_strip(frame, usual_.over.w);
  } else {
    between_top_buttons_ = toolbars_.draw_top_bar(frame, &content, usual_.top);
  }
  if (frame.ui.on_phone() && view.course_open) return;  // The sidebar covers the rest.
  was_drawn_ = true;
  content.id += view.chinese() ? "zh" : "en";
  is_new_ = std::exchange(id_, content.id) != content.id;
  is_enlarged_ = is_enlarged_ && !is_new_ && view.narrow && !std::exchange(scrolls_, false);
  if (is_enlarged_) {
    content.exhibits.front().heading.clear();
    content.text.clear();
    content.next = {{.id = "stop/text", .text = frame.words("stop.show_text"), .primary = true},
                    [this] { is_enlarged_ = false; },
                    is_page ? "enter" : ""};
  }
  for (Block& block : content.exhibits.front().heading) block.is_optional = block.is_optional && view.portrait;
  arrange(frame, content);
  has_text_below_ = false;
  draw_exhibits(frame, content);
  const gui::Pane pane(frame.ui, {.id = "side", .rect = panes().side});
  gui::draw_edge(frame.ui, panes().side, panes().side.x > panes().stage.x ? gui::Edge::kLeft : gui::Edge::kTop);
  if (arrangement_.text.h > arrangement_.padding.h) {
    gui::Ui text_ui = frame.ui;
    text_ui.clients = &content.clients;
    const gui::Scroll scroll("narration", arrangement_.text, arrangement_.padding);
    layout::draw_blocks(text_ui, arrangement_.style, content.text, frame.presses);
    if (content.draw_panel) content.draw_panel(frame);
    follow_scroll(frame, !content.exhibits.front().draw_run);
  }
  scrolls_ = false;
  draw_buttons(frame, content);
  frame.change([below = has_text_below_ || is_enlarged_](gui::View& next) { next.has_text_below = below; });
}

void StopView::arrange(const gui::Frame& frame, Content& content) {
  const Exhibit& first = content.exhibits.front();
  layout::StopParts parts = {.text = &content.text,
                             .has_picture = first.still || first.draw,
                             .has_listing = is_enlarged_ || first.draw,
                             .has_buttons = content.next.has_value(),
                             .is_stacked = frame.view.portrait,
                             .is_steady = static_cast<bool>(first.draw_run)};
  std::string key =
      fmt::format("{} {} {} {} {} {} {} {}", usual_.stage.w, usual_.stage.h, usual_.side.w, usual_.side.h,
                  scale_.question, frame.ui.fonts.generation(), content.id, layout::signature_of(content.text));
  for (const Exhibit& exhibit : content.exhibits) {
    parts.headings.push_back(&exhibit.heading);
    key += layout::signature_of(exhibit.heading);
  }
  if (std::exchange(arranged_, key) != key) arrangement_ = layout::arrange(frame.ui, scale_, usual_, parts);
  if (parts.is_steady) layout::drop_optional(content.text, arrangement_.dropped);
}

void StopView::draw_exhibits(const gui::Frame& frame, const Content& content) {
  const gui::Pane pane(frame.ui, {.id = "stage", .rect = panes().stage, .role = scene::Role::kBackground});
  const scene::Size inset = arrangement_.inset;
  for (size_t index = 0; index < content.exhibits.size(); ++index) {
    const Exhibit& exhibit = content.exhibits[index];
    const layout::RunSlots slots = slots_of(content, index);
    ImGui::PushID(static_cast<int>(index));
    if (index > 0) gui::draw_edge(frame.ui, layout::run_row(panes().stage, index), gui::Edge::kTop);
    if (const scene::Rect& rect = slots.heading; rect.h > 0) {
      const gui::Scroll scroll("heading", {rect.x + inset.w, rect.y + inset.h, rect.w - 2 * inset.w, rect.h},
                               arrangement_.padding);
      gui::Ui text_ui = frame.ui;
      text_ui.clients = &content.clients;
      layout::draw_blocks(text_ui, arrangement_.style, exhibit.heading, frame.presses);
      follow_scroll(frame);
    }
    if (is_new_ && exhibit.still && !exhibit.follows_run && exhibit.motion == nullptr)
      stills_.at(index).show(exhibit.still());
    if (exhibit.still || exhibit.draw || exhibit.draw_run) draw_picture(frame, exhibit, index, slots.picture);
    ImGui::PopID();
  }
}

layout::RunSlots StopView::slots_of(const Content& content, size_t exhibit) const {
  const scene::Rect& stage = panes().stage;
  const float heading = arrangement_.heading;
  if (content.exhibits.size() > 1) return layout::run_slots(layout::run_row(stage, exhibit), heading, scale_);
  return {{stage.x, stage.y, stage.w, heading},
          {stage.x, stage.y + heading, stage.w, std::max(1.0F, stage.h - heading)}};
}

void StopView::draw_picture(const gui::Frame& frame, const Exhibit& exhibit, size_t index, scene::Rect rect) {
  constexpr float kListingEm = 8;   // A lower listing is of no use.
  constexpr float kPictureEm = 19;  // More height does not make a picture legible.
  const gui::Ui& ui = frame.ui;
  const turns::Display& display = exhibit.follows_run ? frame.model<turns::TurnState>().display : stills_.at(index);
  const bool captioned =
      exhibit.follows_run ? !frame.view.votes_below_picture() : frame.view.screen.subject == screen::Subject::kPage;
  const views::Look look = {&ui.fonts, {rect.w, rect.h}, scale_.picture, ui.language, captioned, scale_.least};
  picture_px_ = look.px;
  if (exhibit.draw_run) return exhibit.draw_run(frame, look, rect);
  const auto& turn = frame.model<turns::TurnState>();
  if (exhibit.motion != nullptr) {
    gui::show_scene(ui, "still", exhibit.motion->scene(look, 0, turn.reduces_motion), {rect.x, rect.y});
    return;
  }
  // Sliders stay, so that they do not vanish while they are dragged.
  const bool is_in_use = exhibit.follows_run && (turn.experiment || turn.is_trying || frame.view.playback.until);
  const bool is_low = ui.on_phone() && rect.h < ui.em(exhibit.draw ? kListingEm : kPictureEm);
  const bool may_fold = is_low && !is_enlarged_ && !is_in_use;
  if (may_fold && (exhibit.draw || !display.still(look).is_legible)) {
    const gui::ButtonSpec spec = {"stop/picture", frame.words(exhibit.still ? "stop.show_picture" : "stop.show_code")};
    is_enlarged_ = gui::button(ui, spec, rect.inset(std::floor(arrangement_.padding.h / 2)));
  } else if (exhibit.draw) {
    const gui::Scroll scroll("listing", rect, 0);
    exhibit.draw(frame, rect);
    follow_scroll(frame, !exhibit.still && frame.view.screen.subject != screen::Subject::kPage);
  } else if (exhibit.follows_run) {
    picture_.draw_in(frame, look, {rect.x, rect.y});
  } else {
    gui::show_scene(ui, "still", display.scene(look, 0, true), {rect.x, rect.y});
  }
}

void StopView::follow_scroll(const gui::Frame& frame, bool continue_scrolls) {
  if (!continue_scrolls) return gui::scroll_with_page_keys(frame.ui, frame.presses);
  if (frame.view.screen.subject == screen::Subject::kPage) gui::scroll_with_keys(frame.ui, frame.presses);
  if (is_new_ || scrolls_) frame.redraw_in(0);  // The scroll position applies in the next frame.
  if (is_new_) ImGui::SetScrollY(0);
  const float hidden = ImGui::GetCursorScreenPos().y - ImGui::GetWindowPos().y - ImGui::GetWindowHeight();
  if (hidden <= 1) return;
  has_text_below_ = true;
  if (std::exchange(scrolls_, false)) gui::scroll_down_a_page();
}

void StopView::draw_buttons(const gui::Frame& frame, const Content& content) {
  gui::Ui ui = frame.ui;
  ui.px = scale_.reading;
  const auto is_pressed = [&](const Control& control) {
    return control.spec.enabled && !control.key.empty() && gui::was_pressed(frame.presses, control.key);
  };
  for (const Control& exit : content.exits) {
    if (is_pressed(exit)) exit.run();
  }
  if (content.back) {
    gui::ButtonSpec back = content.back->spec;
    if (!content.back->key.empty()) back.tooltip = back.text + "  " + content.back->button().key;
    scene::Rect place = arrangement_.back;
    if (content.replay) place.w -= arrangement_.next.x - arrangement_.replay.x;
    if (gui::button(ui, back, place) || is_pressed(*content.back)) content.back->run();
  }
  if (content.replay && gui::button(ui, content.replay->spec, arrangement_.replay)) content.replay->run();
  if (!content.next) return;
  Control next = *content.next;
  if (has_text_below_) {
    next.spec = {.id = next.spec.id, .text = frame.words("stop.read_on"), .icon = gui::Icon::kDropDown};
    next.run = [this] { scrolls_ = true; };
  }
  gui::ButtonSpec spec = next.button();
  if (gui::button_size(ui, spec).w > arrangement_.next.w) spec.key.clear();
  if ((gui::button(ui, spec, arrangement_.next) && !frame.view.is_new_screen) || is_pressed(next)) next.run();
}

}  // namespace lockstep::stop
