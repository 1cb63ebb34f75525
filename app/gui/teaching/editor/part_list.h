// The editor's list of a plan's parts.
#pragma once

#include <cstddef>
#include <optional>

#include "gui/teaching/editor/editing.h"

namespace lockstep::editor {

/// A card for each entry. A click selects it, and a drag moves it.
class PartList {
 public:
  /// At the cursor. True if a card was chosen.
  bool draw(const Editing& editing);

 private:
  void follow_drag(const Editing& editing, size_t entry, scene::Rect first, float pitch);

  std::optional<size_t> dragged_;
  std::optional<size_t> revealed_;  // the selected entry that the list has scrolled to
};

/// What is wrong with an entry, or empty.
std::string entry_warning(const Editing& editing, size_t entry);

}  // namespace lockstep::editor
