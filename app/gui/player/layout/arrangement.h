// The one layout of a stop. The text comes first, and the pictures get the remaining room.
#pragma once

#include "gui/model/layout.h"
#include "gui/player/layout/blocks.h"

namespace lockstep::layout {

/// The parts of a stop that have to be placed. It refers to the caller's blocks.
struct StopParts {
  const Blocks* text = nullptr;
  std::vector<const Blocks*> headings = {};  ///< one for each picture
  bool has_picture = true;
  bool has_listing = false;  ///< in the picture's place, where it can use any height
  bool has_buttons = true;   ///< Back and Continue
  bool is_stacked = false;   ///< the text is below the picture
  bool is_steady = false;    ///< the picture keeps its room, and optional blocks are dropped until the text fits
};

/// Where each part of a stop goes, in window pixels, and how tightly its text is set.
struct Arrangement {
  gui::Layout panes;  ///< `stage` has the pictures one above the other, and `side` the text and the buttons
  ColumnStyle style;
  scene::Size padding = {};  ///< around the text and the headings
  float heading = 0;         ///< the height of a heading that is above its picture
  scene::Size inset = {};    ///< centers a heading that has no picture
  scene::Rect text = {};
  scene::Rect back = {};  ///< this and `next` depend only on the window
  scene::Rect next = {};
  scene::Rect replay = {};  ///< the right part of `back`, for a stop that has this button
  size_t dropped = 0;       ///< for drop_optional()
};

/// The toolbar, the sidebar and the page, and the usual panes of a stop on that page.
gui::Layout usual_panes(const gui::Ui& ui, const gui::View& view, scene::Size window, bool is_live);

/// The fewest optional blocks that must go for the column to fit `room`, or else all of them.
size_t optional_to_drop(const gui::Ui& ui, const ColumnStyle& style, const Blocks& blocks, scene::Size room);
/// Removes the first `count` optional blocks, and makes the others stay.
void drop_optional(Blocks& blocks, size_t count);

/// Sets the text tighter, and then gives it more room, until all of it fits.
Arrangement arrange(const gui::Ui& ui, const TypeScale& scale, const gui::Layout& usual, const StopParts& parts);

}  // namespace lockstep::layout
