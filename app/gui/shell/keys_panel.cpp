// The keys of this screen and, on request, all keys, over the window.
#include <algorithm>

#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/panel.h"
#include "gui/player/stop/stop_view.h"
#include "gui/sandbox/free_play/state.h"
#include "gui/shell/screen_keys.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/keycap.h"
#include "gui/widgets/pane.h"

namespace lockstep::gui {
namespace {

using scene::Rect;

void draw_key_group(const Frame& frame, const BindingGroup& group, float width) {
  const Ui& ui = frame.ui;
  heading(ui, frame.word(group.title));
  for (const Binding& binding : group.bindings) {
    // The answers' keys share one row.
    const bool answer = binding.command.is<cmd::Answer>();
    if (answer && binding.command.as<cmd::Answer>().option > 0) continue;
    draw_listed_keycap(ui, shown_name(binding.press) + (answer ? " … 5" : ""), cursor_row(ui.line_height()));
    std::string what = frame.words(binding.what);
    if (binding.command.is<cmd::ShowTab>()) what = frame.words("gui.show_tab") + ": " + what;
    paragraph(ui, what, kBodyText, {.indent = ui.em(7), .width = width});
  }
}

/// The longest group has the right column for itself, if there is room for two.
void draw_all_keys(const Frame& frame) {
  const Ui& ui = frame.ui;
  const Rect title = cursor_row(0);
  const bool has_columns = title.w >= ui.em(40);
  const float width = has_columns ? std::floor(title.w / 2) : title.w;
  const auto longest = std::max_element(
      frame.keys.begin(), frame.keys.end(),
      [](const BindingGroup& one, const BindingGroup& other) { return one.bindings.size() < other.bindings.size(); });
  for (const BindingGroup& group : frame.keys) {
    if (&group != &*longest) draw_key_group(frame, group, width - ui.em(1));
  }
  const float bottom = ImGui::GetCursorPosY();
  if (has_columns) ImGui::SetCursorScreenPos({title.x + width, title.bottom()});
  ImGui::BeginGroup();
  draw_key_group(frame, *longest, width - ui.em(1));
  ImGui::EndGroup();
  ImGui::SetCursorPosY(std::max(bottom, ImGui::GetCursorPosY()));
}

/// Opens with the short list each time.
class KeysPanel {
 public:
  void draw(const Frame& frame, Rect rect) {
    constexpr float kShortListEm = 30;
    constexpr float kFullListEm = 54;
    if (!frame.view.help) {
      shows_all_ = false;
      return;
    }
    draw_dialog(frame, {.id = "keys", .room = rect, .width_em = shows_all_ ? kFullListEm : kShortListEm},
                [&] { draw_content(frame); });
  }

 private:
  void draw_content(const Frame& frame) {
    const Ui& ui = frame.ui;
    const Rect title = cursor_row(ui.row_height());
    ui.text(frame.word("gui.keys"), title, kTitleText);
    const ButtonSpec close = {.id = "keys/close", .text = "×", .tooltip = "Esc", .frame = false};
    if (button(ui, close, {title.right() - title.h, title.y, title.h, title.h})) frame.ask(cmd::Close{});
    if (shows_all_) return draw_all_keys(frame);
    heading(ui, frame.word("keys.this_screen"));
    for (const ScreenKey& key : screen_keys(frame)) {
      draw_listed_keycap(ui, key.key, cursor_row(ui.line_height()));
      paragraph(ui, frame.word(key.what), kBodyText, {.indent = ui.em(7)});
    }
    gap(ui, 0.9F);
    shows_all_ = ButtonRow(ui, frame.presses).add({.id = "keys/all", .text = frame.words("keys.all")}, "f1");
    if (shows_all_) frame.redraw_in(0);
  }

  bool shows_all_ = false;
};

/// Where a short notice can hide the middle of a lesson's toolbar, which has no buttons, instead of the clients.
std::optional<Rect> toolbar_room(const Frame& frame, scene::Size notice) {
  constexpr float kShareMax = 0.4f;
  if (frame.view.screen.kind != screen::Kind::kStop || frame.view.screen.is_free()) return std::nullopt;
  const stop::StopView& screen = *frame.model<stop::StopView*>();
  const Rect toolbar = screen.panes().top;
  const Rect room = screen.between_top_buttons();
  if (notice.w > std::min(kShareMax * toolbar.w, room.w) || notice.h > toolbar.h) return std::nullopt;
  const float left = std::max(room.x, std::min(toolbar.center().x - notice.w / 2, room.right() - notice.w));
  return Rect{std::round(left), std::round(toolbar.center().y - notice.h / 2), notice.w, notice.h};
}

/// A message that goes away by itself. It is in the toolbar or above the clients, or in free play below the log.
void draw_notice_panel(const Frame& frame, Rect rect) {
  if (frame.view.notice.empty() || frame.view.taking) return;  // That panel tells it itself.
  const Ui& ui = frame.ui;
  const bool is_beside_picture = frame.view.screen.is_free() && !frame.view.portrait;
  if (is_beside_picture) {
    const stop::StopView& screen = *frame.model<stop::StopView*>();
    rect = screen.panes().side;
    rect.h = screen.back_button().y - rect.y - ui.em(0.5f);
  }
  const NoticeStyle& style = frame.view.notice_style;
  const float wide = std::min(rect.w - ui.em(1), ui.width(frame.view.notice, kBodyText) + ui.em(2.4f));
  const std::vector<std::string> lines = wrap_lines(ui, frame.view.notice, kBodyText, wide - ui.em(1));
  const float padding = ui.em(0.15f);
  const float text_height = static_cast<float>(lines.size()) * ui.line_height() + 2 * padding;
  const bool has_action = !style.action_label.empty();
  const float high = text_height + (has_action ? ui.row_height() + ui.em(0.5F) : 0);
  float top = rect.y + (frame.view.screen.is_free() ? free_play::lights_height(ui) : 0);
  if (is_beside_picture) top = rect.bottom() - high;
  const Rect in_pane = {std::round(rect.center().x - wide / 2), top + padding, wide, high};
  const Rect box = toolbar_room(frame, {wide, high}).value_or(in_pane);
  const scene::Role wash = style.is_success ? scene::Role::kOkWash : scene::Role::kWarnWash;
  const Pane pane(ui, {.id = "notice", .rect = box, .role = wash, .over = true});
  draw_text_lines(ui, lines, {box.x, box.y + padding, wide, ui.line_height()}, kBodyText, scene::Align::kCenter);
  if (ui.items.listening()) ui.items.say(frame.view.notice);
  if (!has_action) return;
  const ButtonSpec spec = {.id = "notice/action", .text = frame.words(style.action_label), .primary = true};
  const scene::Size size = button_size(ui, spec);
  if (button(ui, spec, {std::round(box.center().x - size.w / 2), box.y + text_height, size.w, size.h}))
    frame.ask(style.action);
}

}  // namespace

std::unique_ptr<Panel> keys_panel() { return make_panel<KeysPanel>("keys", Place::kOver); }
std::unique_ptr<Panel> notice_panel() { return make_panel("notice", Place::kNotice, draw_notice_panel); }

}  // namespace lockstep::gui
