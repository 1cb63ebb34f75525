// Cuts and partitions on the timeline: a labeled band over the lanes that are cut off.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scene/timeline/timeline_content.h"

namespace lockstep::scene {

struct CutLabel {
  Rect rect;
  std::string text;
  float opacity = 1;
};

/// Draws the bands and reserves room for their labels, which are drawn later so that nothing covers them.
std::vector<CutLabel> draw_cut_bands(Canvas& canvas, const Plot& plot, LabelRoom& room);
void draw_cut_labels(Canvas& canvas, const Plot& plot, const std::vector<CutLabel>& labels);

/// The y of the first edge of the cut's band on the way from one lane's line to another's; none if no band is drawn
/// between them.
std::optional<float> cut_edge(const Plot& plot, const NetworkCut& cut, float from_y, float to_y);

}  // namespace lockstep::scene
