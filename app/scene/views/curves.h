// The curves of wires and watches. Each kind always has as many points, so that one curve can turn into another.
#pragma once

#include <vector>

#include "scene/scene.h"

namespace lockstep::views {

using Way = std::vector<scene::Point>;

/// Leaves and arrives horizontally. Its last `tail` pixels are straight, for an arrowhead.
Way s_curve(scene::Point from, scene::Point to, float tail = 0);
/// Leaves to the left, reaches `bulge` beyond the further left of its ends, and comes back with a straight `tail`.
Way left_arc(scene::Point from, scene::Point to, float bulge, float tail = 0);
/// The half of the ellipse in `rect` that is above (-1) or below (1) its center, from left to right.
Way half_ellipse(scene::Rect rect, float side);

}  // namespace lockstep::views
