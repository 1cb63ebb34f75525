#include "scene/views/curves.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace lockstep::views {
namespace {

constexpr int kCurveSegments = 24;

Way bezier(scene::Point from, scene::Point first, scene::Point second, scene::Point to) {
  Way way;
  way.reserve(kCurveSegments + 2);
  for (int index = 0; index <= kCurveSegments; ++index) {
    const float t = static_cast<float>(index) / kCurveSegments;
    const float s = 1 - t;
    const auto mixed = [&](float scene::Point::* axis) {
      return s * s * s * from.*axis + 3 * s * s * t * first.*axis + 3 * s * t * t * second.*axis + t * t * t * to.*axis;
    };
    way.push_back({mixed(&scene::Point::x), mixed(&scene::Point::y)});
  }
  return way;
}

}  // namespace

Way s_curve(scene::Point from, scene::Point to, float tail) {
  const scene::Point end = {to.x + (to.x < from.x ? tail : -tail), to.y};
  const float middle = (from.x + end.x) / 2;
  Way way = bezier(from, {middle, from.y}, {middle, end.y}, end);
  if (tail > 0) way.push_back(to);
  return way;
}

Way left_arc(scene::Point from, scene::Point to, float bulge, float tail) {
  const scene::Point end = {to.x - tail, to.y};
  // The middle of such a curve is three quarters of the way from its ends to its control points.
  const float ends = (from.x + end.x) / 2;
  const float x = ends + (std::min(from.x, to.x) - bulge - ends) * 4 / 3;
  Way way = bezier(from, {x, from.y}, {x, end.y}, end);
  if (tail > 0) way.push_back(to);
  return way;
}

Way half_ellipse(scene::Rect rect, float side) {
  Way way;
  for (int index = 0; index <= kCurveSegments; ++index) {
    const float angle = std::numbers::pi_v<float> * static_cast<float>(index) / kCurveSegments;
    way.push_back(
        {rect.center().x - rect.w / 2 * std::cos(angle), rect.center().y + side * rect.h / 2 * std::sin(angle)});
  }
  return way;
}

}  // namespace lockstep::views
