// What a thing says, without geometry: lines of words, badges and icons, perhaps in a frame. A plate takes any width
// down to its least one, and grows in height instead.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scene/icons.h"
#include "scene/views/sheet.h"

namespace lockstep::views {

enum class Type : uint8_t { kSmall, kSmallBold, kBody, kBold, kMono, kLarge };

struct Span {
  enum class Kind : uint8_t {
    kText,
    kNodeName,  ///< text whose leading zeros are dim
    kCode,      ///< text that is colored by its syntax
    kBadge,     ///< text on a filled pill
    kIcon,
    kRing,
    kSpring,  ///< takes the width that the line leaves free
    kRule,    ///< a spring with a dashed line
  };

  Kind kind = Kind::kText;
  std::string text = {};
  Type type = Type::kSmall;
  scene::Ink ink = {};
  std::string brief = {};  ///< replaces `text` if the line would not fit
  bool is_struck = false;
  float share = 0;  ///< how full a ring is
};

Span text_span(std::string text, scene::Role role = scene::Role::kText, Type type = Type::kSmall,
               std::string brief = {});
Span badge_span(std::string text, scene::Ink hue, Type type = Type::kSmallBold);
/// A client's name on its color.
Span name_span(const Sheet& sheet, const std::string& client, Type type = Type::kSmallBold);
Span icon_span(scene::Glyph glyph, scene::Ink ink, Type type = Type::kSmall);
Span ring_span(float share, scene::Ink ink);
inline Span spring_span() { return {.kind = Span::Kind::kSpring}; }

using Line = std::vector<Span>;

struct Frame {
  scene::Ink fill = {.role = scene::Role::kCard};
  scene::Ink ink = {.role = scene::Role::kLine};
  float stroke_em = kOutlineEm;
  scene::LineStyle style = scene::LineStyle::kSolid;
  float radius_em = kNodeRadiusEm;
  bool is_label = false;  ///< it has little padding above and below
};

struct Plate {
  std::string id = {};  ///< of its sprite; empty: it belongs to that of the plate that it is a part of
  std::vector<std::string> pointers = {};
  std::optional<Frame> frame = {};
  std::vector<Line> lines = {};
  scene::Align align = scene::Align::kLeft;
  std::vector<Plate> parts = {};  ///< below the lines
  bool has_parts_beside = false;  ///< they go at the right of the lines instead, if there is room
  bool hugs = false;              ///< it is no wider than its content, and shares a row with others like it
  float natural_width = 0;        ///< if set, it asks for this width whatever it says, so that it keeps its place

  bool is_empty() const { return lines.empty() && parts.empty(); }
};

using Plates = std::vector<Plate>;

struct Widths {
  float least = 0;
  float natural = 0;  ///< with which nothing is shortened or wrapped
};

Widths widths_of(const Sheet& sheet, const Plate& plate);
/// Of plates that stand above each other, as do the other functions that take several.
Widths widths_of(const Sheet& sheet, const Plates& plates);
float height_of(const Sheet& sheet, const Plate& plate, float width);
float height_of(const Sheet& sheet, const Plates& plates, float width);

/// At the top of `place`, whose height does not matter. Returns what the plate covers.
scene::Rect draw_plate(Sheet& sheet, const Plate& plate, scene::Rect place);
/// In the middle of the height of `place`. Returns what they cover.
scene::Rect draw_plates(Sheet& sheet, const Plates& plates, scene::Rect place);

/// A ring that is `share` full. Its first shape is the empty ring.
void draw_ring(scene::Canvas& canvas, scene::Point center, float radius, float share, scene::Stroke stroke);
/// Centered on this point.
void draw_icon(scene::Canvas& canvas, scene::Glyph glyph, scene::Point center, float px, scene::Ink ink);

}  // namespace lockstep::views
