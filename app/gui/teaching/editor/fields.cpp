#include "gui/teaching/editor/fields.h"

#include <utility>

#include "gui/widgets/page_keys.h"
#include "gui/widgets/text_area.h"

namespace lockstep::editor {

void Fields::begin() {
  if (!std::exchange(was_drawn_, false)) active_.clear();
  left_ = ImGui::IsMouseClicked(ImGuiMouseButton_Left) ? std::exchange(active_, "") : "";
  passes_on_ = false;
}

void Fields::activate(const Field& field) {
  if (field.id != left_) typed_ = {field.text, field.text.size()};
  active_ = field.id;
  is_fresh_ = was_drawn_ = true;
}

std::optional<std::string> Fields::draw(const gui::Frame& frame, gui::Walk& walk, const Field& field) {
  const gui::Ui& ui = frame.ui;
  if (std::exchange(passes_on_, false) || wanted_ == field.id) {
    activate(field);
    if (!field.has_lines) typed_.anchor = 0;
    wanted_.clear();
    ImGui::SetScrollHereY();
  }
  const bool is_active = active_ == field.id;
  const gui::FieldSpec spec = {.id = field.id,
                               .hint = field.hint,
                               .active = is_active && !frame.is_page_covered(),
                               .fresh = is_active && std::exchange(is_fresh_, false)};
  gui::Typed shown = {field.text};
  gui::Typed& typed = is_active ? typed_ : shown;
  const std::string before = typed.text;
  scene::Rect box = gui::cursor_row(0);
  if (field.has_lines) {
    text_area(ui, frame.presses, spec, typed);
  } else {
    form_field(ui, spec, typed);
  }
  box.h = ImGui::GetCursorScreenPos().y - box.y;
  const bool is_clicked = ImGui::IsMouseClicked(ImGuiMouseButton_Left) &&
                          gui::visible_part(box).contains(frame.mouse) &&
                          ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem);
  if (walk.step(ui, is_clicked)) activate(field);
  if (!is_active) return std::nullopt;

  was_drawn_ = true;
  const bool has_enter = !spec.fresh && gui::was_pressed(frame.presses, "enter");
  const bool has_tab = !spec.fresh && gui::was_pressed(frame.presses, "tab");
  if (has_enter && field.has_lines) insert_line_break(typed);
  if (has_tab || (has_enter && !field.has_lines)) active_.clear();
  passes_on_ = has_tab;
  return typed.text == before ? std::nullopt : std::optional(typed.text);
}

}  // namespace lockstep::editor
