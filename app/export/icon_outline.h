// Icons as outlines. Exports draw these instead of characters, so that a viewer needs no icon font, and the text that
// is copied from a PDF or SVG has no icons in it.
#pragma once

#include <cairo.h>

#include <array>
#include <string_view>
#include <vector>

#include "scene/scene.h"

namespace lockstep::picture {

/// The size of the outlines. It is so large that whole numbers are exact enough.
inline constexpr float kIconOutlinePx = 448;

struct OutlineSegment {
  cairo_path_data_type_t kind = CAIRO_PATH_MOVE_TO;
  std::array<scene::Point, 3> points = {};  ///< a curve has three, a move or line has one
};

/// Centered on the origin. Empty if the icon font is missing, or `icon` is not in scene/icons.h.
const std::vector<OutlineSegment>& icon_outline(std::string_view icon);

}  // namespace lockstep::picture
