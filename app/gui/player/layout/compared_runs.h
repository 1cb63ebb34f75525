// Where two runs are drawn when they are compared: one above the other, each with a heading.
#pragma once

#include <cstddef>

#include "gui/player/layout/type_scale.h"

namespace lockstep::layout {

/// The parts of one run's row. They do not overlap.
struct RunSlots {
  scene::Rect heading;
  scene::Rect picture;
};

/// A phone has no room for both runs, whichever way it is held.
bool shows_one_run(const gui::View& view);
/// The upper or the lower half of `area`.
scene::Rect run_row(scene::Rect area, size_t index);
/// The heading is at the left of a row this wide, and above the picture in a narrower one.
bool has_heading_beside(float row_width, const TypeScale& scale);
/// `heading_height` applies if the heading is above the picture.
RunSlots run_slots(scene::Rect row, float heading_height, const TypeScale& scale);

}  // namespace lockstep::layout
