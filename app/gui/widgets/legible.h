// Whether a person can read what is on the screen. Asked by `drive`, of every line of text that was drawn.
#pragma once

#include <string>
#include <vector>

#include "scene/scene.h"

namespace lockstep::gui {

/// A line of text as it is drawn, in the window's pixels.
struct Line {
  std::string text;
  scene::Rect rect;             ///< its letters, without the room above and below
  scene::Rect sight;            ///< what is shown of the panel that it stands in
  bool scrolls = false;         ///< that panel: what hangs out above or below can be had
  bool cut = false;             ///< it ends in "…", since there was no room for the rest
  std::string missing = {};     ///< characters that no font here has
  const void* layer = nullptr;  ///< lines of one layer must not lie on each other
  float px = 0;                 ///< the font size
};

/// What is wrong with the first line that cannot be read: it has a character without a glyph, it was cut and lies on none
/// of the things that say more when one points at them (`explained`), its panel hides a part of it, or another line lies
/// on it. Empty: nothing is.
std::string illegible(const std::vector<Line>& lines, const std::vector<scene::Rect>& explained);

}  // namespace lockstep::gui
