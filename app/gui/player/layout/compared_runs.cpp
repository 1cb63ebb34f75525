#include "gui/player/layout/compared_runs.h"

#include <algorithm>
#include <cmath>

#include "storyboard/screen.h"

namespace lockstep::layout {

bool shows_one_run(const gui::View& view) {
  return view.narrow || (!view.presenter.on() && view.font_fits.h < kLowestDesktop);
}

scene::Rect run_row(scene::Rect area, size_t index) {
  const float half = std::floor(area.h / 2);
  return {area.x, area.y + half * static_cast<float>(index), area.w, std::max(1.0F, half)};
}

bool has_heading_beside(float row_width, const TypeScale& scale) {
  constexpr float kWideRowEm = 38;
  return row_width >= kWideRowEm * scale.narration;
}

RunSlots run_slots(scene::Rect row, float heading_height, const TypeScale& scale) {
  if (!has_heading_beside(row.w, scale)) {
    return {{row.x, row.y, row.w, heading_height},
            {row.x, row.y + heading_height, row.w, std::max(1.0F, row.h - heading_height)}};
  }
  const float width = std::round(storyboard::kComparedHeadingShare * row.w);
  return {{row.x, row.y, width, row.h}, {row.x + width, row.y, row.w - width, row.h}};
}

}  // namespace lockstep::layout
