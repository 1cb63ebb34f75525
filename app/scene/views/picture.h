// A picture as sprites: things that keep their identity from one moment to the next, so that they can move and fade.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scene/scene.h"
#include "scene/thing.h"
#include "scene/views/sizes.h"
#include "scene/views/time_scale.h"

namespace lockstep::views {

using scene::region_id;
using scene::stands_for;
using scene::ThingKind;

struct Sprite {
  std::string id;  ///< also its region's
  scene::Rect rect;
  std::vector<std::string> pointers;  ///< of the values in the run that it shows
  std::vector<scene::Shape> shapes;   ///< optional ones come last, so that the others can be paired by position
  bool is_leaving = false;            ///< it is fading out, and can no longer be clicked
  bool follows_time = false;          ///< it is a part of the timeline, and moves with its scale

  /// It hides whatever is behind its rectangle.
  bool is_solid() const;
};

struct Picture {
  scene::Size size;
  std::vector<Sprite> sprites = {};  ///< painted first to last
  Densities densities = {};
  scene::Rect caption_slot = {};
  bool is_legible = true;  ///< false if it had to shrink, so that its text is smaller than the look allows
  std::optional<TimeScale> time_scale = {};  ///< of its timeline
  scene::Rect timeline = {};                 ///< the lanes of that, down to its axis

  /// nullptr if there is none.
  const Sprite* find(std::string_view id) const;
  bool draws(std::string_view pointer) const;
};

/// Where the letters are.
scene::Rect ink_rect(const scene::Text& text, const scene::TextMeasure& measure);
bool intersects(const scene::Rect& one, const scene::Rect& other);

/// Scales everything in it towards its top left corner, and leaves its size.
void shrink(Picture& picture, float scale);

/// Exchanges x and y. The letters of a text stay upright.
scene::Rect transposed(const scene::Rect& rect);
void transpose(Picture& picture);

scene::Scene flatten(const Picture& picture);
/// The picture at `share` (0 to 1) of the way. Sprites that are in both move, and the others fade.
Picture blend(const Picture& from, const Picture& to, float share);

}  // namespace lockstep::views
