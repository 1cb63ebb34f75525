// Lets the host edit a text field with a control of its own, which an on-screen keyboard needs.
#pragma once

#include <optional>
#include <string>

#include "scene/palette.h"
#include "scene/scene.h"

namespace lockstep::gui {

/// The active field, as it would be drawn in this frame.
struct HostField {
  std::string id;
  std::string text;
  std::string hint;
  bool selected = false;  ///< typing replaces the text
  scene::Rect rect;       ///< the visible part, in window pixels
  float px = 0;
  scene::Rgb color;
  bool multiline = false;
  bool numeric = false;
};

/// Shows the control for this frame, and returns its text. nullopt: there is none, and the caller edits the text.
std::optional<std::string> edit_in_host(const HostField& field);

}  // namespace lockstep::gui
