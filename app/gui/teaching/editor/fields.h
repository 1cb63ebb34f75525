// The editor's text fields.
#pragma once

#include <optional>
#include <string>

#include "gui/model/panel.h"
#include "gui/widgets/text_field.h"
#include "gui/widgets/walk.h"

namespace lockstep::editor {

struct Field {
  std::string id;
  std::string text;  ///< as the plan has it
  std::string hint = {};
  bool has_lines = false;
};

/// At most one field has the keyboard. A click gives it, as does Enter during a walk, and Tab passes it on.
class Fields {
 public:
  /// Before the first field of a frame.
  void begin();
  /// At the cursor, as wide as the window. Returns the new text if it has changed.
  std::optional<std::string> draw(const gui::Frame& frame, gui::Walk& walk, const Field& field);
  /// Gives the keyboard to a field that the next frame draws, with its text selected.
  void focus(const std::string& id) { wanted_ = id; }
  /// Takes the keyboard from its field. What was typed stays.
  void leave() { active_.clear(); }
  bool has_keyboard() const { return !active_.empty(); }
  bool has_keyboard(const std::string& id) const { return active_ == id || wanted_ == id; }

 private:
  void activate(const Field& field);

  std::string active_;
  std::string wanted_;
  std::string left_;  // had the keyboard until this frame's click
  gui::Typed typed_;  // of `active_`
  bool is_fresh_ = false;
  bool was_drawn_ = false;  // `active_`, since begin()
  bool passes_on_ = false;  // to the next field of this frame
};

}  // namespace lockstep::editor
