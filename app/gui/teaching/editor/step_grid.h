// The steps of a lesson or a sandbox run, as pictures from which the teacher picks a range and marks votes.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "gui/teaching/editor/editing.h"

namespace lockstep::editor {

/// The first click chooses one end of the range, and the second the other.
class StepGrid {
 public:
  /// At the cursor. Requires that the selected entry has steps.
  void draw(const Editing& editing);
  /// What to do next.
  i18n::Key hint() const {
    if (is_on_mark_) return "editor.vote_tip";
    return first_ ? "editor.click_last" : "editor.click_first";
  }
  void forget_click() { first_.reset(); }

 private:
  void draw_step(const Editing& editing, size_t step, const std::string& id, scene::Rect box);
  void choose(const Editing& editing, size_t step);

  std::optional<size_t> first_;
  bool is_on_mark_ = false;  // the pointer is on the mark of a vote
};

}  // namespace lockstep::editor
