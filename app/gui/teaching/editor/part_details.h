// Edits the selected part of a plan.
#pragma once

#include <optional>
#include <string>

#include "course/assessment/checkpoint.h"
#include "gui/teaching/editor/step_grid.h"

namespace lockstep::editor {

/// Its functions draw at the cursor, and require an entry.
class PartDetails {
 public:
  /// The part's name, the switch between its content and its notes, and what is wrong with it.
  void draw_head(const Editing& editing);
  void draw_content(const Editing& editing);
  /// Its minutes, and the buttons that move and remove it.
  static void draw_actions(const Editing& editing);

 private:
  void draw_questions(const Editing& editing);

  StepGrid grid_;
  bool shows_notes_ = false;
  std::string shown_;  // tells the selected part from the one before
  std::optional<course::Checkpoint> paper_;
  std::string paper_name_;
};

inline constexpr const char* kSlideTitleField = "editor/slide-title";

void remove_selected_entry(const Editing& editing);

}  // namespace lockstep::editor
