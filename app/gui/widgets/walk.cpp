#include "gui/widgets/walk.h"

#include <algorithm>

#include "gui/widgets/page_keys.h"

namespace lockstep::gui {

void Walk::begin(const std::vector<KeyPress>& presses) {
  const int32_t last = number_ - 1;
  number_ = 0;
  moved_ = enters_ = false;
  for (const KeyPress& press : presses) {
    const int32_t by = was_pressed({press}, "down") ? 1 : was_pressed({press}, "up") ? -1 : 0;
    if (by != 0) at_ = std::clamp(at_ + by, 0, std::max(0, last));
    moved_ = moved_ || by != 0;
    enters_ = enters_ || was_pressed({press}, "enter");
  }
}

bool Walk::step(const Ui& ui, bool clicked) {
  if (number_++ != at_) return clicked;
  const ImVec2 from = ImGui::GetItemRectMin();
  const ImVec2 to = ImGui::GetItemRectMax();
  ImGui::GetWindowDrawList()->AddRect({from.x - 1, from.y - 1}, {to.x + 1, to.y + 1}, ui.color(scene::Role::kAccent),
                                      ui.em(0.35f), 0, std::max(2.0f, ui.em(0.12f)));
  if (moved_) ImGui::SetScrollFromPosY((from.y + to.y) / 2 - ImGui::GetWindowPos().y, 0.5f);
  return clicked || enters_;
}

}  // namespace lockstep::gui
