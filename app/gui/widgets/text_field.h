// A single-line text field on top of Dear ImGui's InputText. While one is active, ImGuiIO::WantTextInput is set.
#pragma once

#include <optional>
#include <string>

#include "gui/backend/input.h"
#include "gui/widgets/ui.h"

namespace lockstep::gui {

/// The content of a field. The caller may replace it at any time.
struct Typed {
  std::string text;
  size_t cursor = 0;                  ///< byte offset
  std::optional<size_t> anchor = {};  ///< the other end of the selection
};

/// True for what belongs to a text that is being typed, and is no command then: letters, arrows, Enter.
bool is_typing(const KeyPress& press);

struct FieldSpec {
  std::string id;
  std::string hint = {};  ///< shown while it is empty
  bool active = true;     ///< what is typed goes here: for one field at a time
  bool searches = true;   ///< has the sign of it
  bool fresh = false;     ///< a key has opened it in this frame, which is not typed
  bool numeric = false;   ///< an on-screen keyboard shows digits
};

/// True if the text has changed. The caller decides which field is active, and handles Enter, Escape and Tab.
bool text_field(const Ui& ui, const FieldSpec& spec, scene::Rect rect, Typed& typed);

constexpr float kFieldEm = 2.2f;  ///< the usual height
/// A field of a form: in a row of its own at the cursor, without the search icon.
bool form_field(const Ui& ui, FieldSpec spec, Typed& typed);

// For text_area().
void draw_field_box(const Ui& ui, const scene::Rect& rect, bool active, bool searches);
/// Lets the host draw and edit an active field (host_field.h). False if the caller must.
bool draw_host_input(const Ui& ui, const FieldSpec& spec, const scene::Rect& box, bool multiline, Typed& typed);
/// Applies the keyboard, the clipboard and the input method to text that the caller draws. `moved`: the caller has
/// set the cursor in this frame.
void edit_unseen(const Ui& ui, const FieldSpec& spec, const scene::Rect& caret, bool moved, Typed& typed);

}  // namespace lockstep::gui
