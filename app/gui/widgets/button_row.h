// Buttons side by side, at Dear ImGui's cursor; those that have no room go below.
#pragma once

#include <span>
#include <string_view>

#include "gui/backend/input.h"
#include "gui/widgets/controls.h"

namespace lockstep::gui {

/// Open while it lives; then the cursor is below it.
class ButtonRow {
 public:
  ButtonRow(const Ui& ui, std::span<const KeyPress> presses);
  ~ButtonRow();
  ButtonRow(const ButtonRow&) = delete;
  ButtonRow& operator=(const ButtonRow&) = delete;

  /// True if it was clicked, or its key was pressed: a key of the page alone, as key_named() reads it.
  bool add(ButtonSpec spec, std::string_view key = {});
  /// A word behind the buttons.
  void say(std::string_view text, Style style);

 private:
  scene::Rect place(scene::Size size);

  const Ui& ui_;
  std::span<const KeyPress> presses_;
  scene::Point from_;
  float right_;
  scene::Point next_;
};

}  // namespace lockstep::gui
