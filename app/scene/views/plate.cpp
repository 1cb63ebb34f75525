#include "scene/views/plate.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <span>
#include <utility>

#include "scene/syntax.h"

namespace lockstep::views {
namespace {

using scene::Rect;
using scene::Role;

/// Widths that are added up and subtracted again differ by this much.
constexpr float kSlackPx = 0.03F;

bool is_spring(const Span& span) { return span.kind == Span::Kind::kSpring || span.kind == Span::Kind::kRule; }
bool is_wrappable(const Span& span) { return span.kind == Span::Kind::kText || span.kind == Span::Kind::kCode; }

/// In "lock-0000000012", all but the "12".
std::vector<scene::CodeSpan> dim_zeros(const std::string& name) {
  const size_t digits = name.find_last_not_of("0123456789") + 1;
  if (digits == name.size()) return {};
  const size_t number = std::min(name.find_first_not_of('0', digits), name.size() - 1);
  return {{0, number, Role::kTextDim}, {number, name.size() - number, Role::kText}};
}

/// A long line of code goes on in an indented row.
std::vector<std::string> code_rows(const Sheet& sheet, const std::string& code, scene::FontSize font, float room) {
  constexpr size_t kContinuationIndent = 2;
  const size_t indent = std::min(code.find_first_not_of(' '), code.size());
  const float indented = room - sheet.width(std::string(indent + kContinuationIndent, ' '), font);
  std::vector<std::string> rows = sheet.wrapped(code.substr(indent), font, indented);
  for (std::string& row : rows) row.insert(0, indent + (&row == rows.data() ? 0 : kContinuationIndent), ' ');
  return rows;
}

/// Measures and draws plates with the fonts and paddings of the sheet's densities.
class Typesetter {
 public:
  explicit Typesetter(const Sheet& sheet)
      : sheet_(sheet), span_gap_(sheet.across(kSpanGapEm)), part_gap_(sheet.down(kPartGapEm)) {}

  Widths widths(const Plate& plate) const {
    const Widths own = line_widths(plate);
    const Widths parts = part_widths(plate);
    const float around = 2 * padding_of(plate).w;
    const float natural = plate.has_parts_beside && !plate.parts.empty() ? own.natural + span_gap_ + parts.natural
                                                                         : std::max(own.natural, parts.natural);
    const float least = std::max(own.least, parts.least) + around;
    return {least, plate.natural_width > 0 ? std::max(least, plate.natural_width) : natural + around};
  }

  /// Where a plate's content goes, from its top left corner.
  struct Arrangement {
    /// A span, or one row of a wrapped one.
    struct Piece {
      const Span* span;
      std::string text;
      scene::FontSize font;
      Rect rect;
    };

    scene::Size size;
    std::vector<Piece> pieces;
    std::vector<Rect> parts;
  };

  Arrangement arrange(const Plate& plate, float width) const {
    if (plate.hugs) width = std::min(width, widths(plate).natural);
    const scene::Size padding = padding_of(plate);
    Rect lines = {padding.w, padding.h, width - 2 * padding.w, 0};
    Rect parts = lines;
    const bool is_beside = plate.has_parts_beside && !plate.parts.empty() && widths(plate).natural <= width + kSlackPx;
    if (is_beside) {
      parts.w = part_widths(plate).natural;
      parts.x = lines.right() - parts.w;
      lines.w -= parts.w + span_gap_;
    }
    Arrangement result;
    for (const Line& line : plate.lines) add_line(line, plate.align, lines, result.pieces);
    if (!is_beside && !plate.lines.empty() && !plate.parts.empty()) parts.y = lines.bottom() + part_gap_;
    add_parts(plate, parts, result.parts);
    const float bottom = std::max(lines.bottom(), parts.bottom());
    if (is_beside) {
      for (Arrangement::Piece& piece : result.pieces) piece.rect.y += (bottom - lines.bottom()) / 2;
      for (Rect& part : result.parts) part.y += (bottom - parts.bottom()) / 2;
    }
    result.size = {width, bottom + padding.h};
    return result;
  }

  void draw_piece(scene::Canvas& canvas, const Arrangement::Piece& piece, scene::Point corner) const {
    const Span& span = *piece.span;
    const float lift = piece.font == sheet_.large ? kDigitsLift * piece.font.px : 0;
    const Rect rect = {corner.x + piece.rect.x, corner.y + piece.rect.y - lift, piece.rect.w, piece.rect.h};
    scene::TextStyle style = {.size = piece.font, .ink = span.ink, .struck = span.is_struck};
    switch (span.kind) {
      case Span::Kind::kNodeName:
        if (span.ink.role == Role::kText) style.tints = dim_zeros(piece.text);
        break;
      case Span::Kind::kCode: style.tints = scene::code_spans(piece.text); break;
      case Span::Kind::kBadge: {
        const float high = height_of_span(span, piece.font);
        canvas.box({rect.x, rect.center().y - high / 2, rect.w, high}, high / 2, span.ink);
        style = centered(piece.font, {Role::kOnIdentity, span.ink.identity});
        break;
      }
      case Span::Kind::kIcon: style.align = scene::Align::kCenter; break;
      case Span::Kind::kRing:
        return draw_ring(canvas, rect.center(), rect.w / 2, span.share, {span.ink, kMarkEm * sheet_.u});
      case Span::Kind::kRule:
        return canvas.line({rect.x, rect.center().y}, {rect.right(), rect.center().y},
                           {span.ink, kWireEm * sheet_.u, scene::LineStyle::kDashed});
      case Span::Kind::kText:
      case Span::Kind::kSpring: break;
    }
    canvas.text(rect, piece.text, style);
  }

 private:
  using Pieces = std::vector<Arrangement::Piece>;

  scene::Size padding_of(const Plate& plate) const {
    if (!plate.frame) return {};
    return {sheet_.across(kPaddingAcrossEm), sheet_.down(plate.frame->is_label ? kLabelPaddingEm : kPaddingDownEm)};
  }

  /// Between its parts in one row. Without a frame around them, they need more to stand apart.
  float gap_beside(const Plate& plate) const { return plate.frame || !sheet_.is_wide() ? span_gap_ : 3 * span_gap_; }

  /// Large digits give way to ordinary ones, as a text does to its brief form.
  scene::FontSize font_of(const Span& span, bool is_brief) const {
    const bool is_small = span.type == Type::kSmall || span.type == Type::kSmallBold;
    if (span.kind == Span::Kind::kIcon) return {scene::Font::kIcon, is_small ? sheet_.small.px : sheet_.body.px};
    switch (span.type) {
      case Type::kSmall: break;
      case Type::kSmallBold: return {scene::Font::kBold, sheet_.small.px};
      case Type::kBody: return sheet_.body;
      case Type::kBold: return sheet_.bold;
      case Type::kMono: return sheet_.mono;
      case Type::kLarge: return is_brief ? sheet_.bold : sheet_.large;
    }
    return sheet_.small;
  }

  static const std::string& text_of(const Span& span, bool is_brief) {
    return is_brief && !span.brief.empty() ? span.brief : span.text;
  }

  float height_of_span(const Span& span, scene::FontSize font) const {
    if (is_spring(span)) return 0;
    if (font == sheet_.large) return kDigitsHeight * font.px;
    const bool is_round = span.kind == Span::Kind::kBadge || span.kind == Span::Kind::kRing;
    return (is_round ? kBadgeHeight : kLineHeight).at(sheet_.densities.height) * font.px;
  }

  float width_of_span(const Span& span, bool is_brief) const {
    const scene::FontSize font = font_of(span, is_brief);
    if (is_spring(span)) return 0;
    if (span.kind == Span::Kind::kRing) return height_of_span(span, font);
    const float text = sheet_.width(text_of(span, is_brief), font);
    if (span.kind == Span::Kind::kIcon) return std::max(text, kIconEm * font.px);
    if (span.kind != Span::Kind::kBadge) return text;
    return std::max(height_of_span(span, font), text + 2 * kBadgePaddingEm * font.px * (text > font.px ? 1.0F : 0.5F));
  }

  float width_of_line(std::span<const Span> line, bool is_brief) const {
    float width = 0;
    for (const Span& span : line) {
      if (!is_spring(span)) width += (width > 0 ? span_gap_ : 0) + width_of_span(span, is_brief);
    }
    return width;
  }

  Widths line_widths(const Plate& plate) const {
    Widths widths;
    for (const Line& line : plate.lines) {
      widths.natural = std::max(widths.natural, width_of_line(line, false));
      for (const Span& span : line) {
        float least = span.kind == Span::Kind::kText ? sheet_.least_room(text_of(span, true), font_of(span, true))
                                                     : width_of_span(span, true);
        if (span.kind == Span::Kind::kCode) least = std::min(least, kWidestNodeEm * sheet_.u);
        // Where there is room, an icon does not stand alone above its words.
        const bool follows_icon = &span == line.data() + 1 && line.front().kind == Span::Kind::kIcon;
        if (follows_icon && sheet_.is_wide()) least += width_of_span(line.front(), true) + span_gap_;
        widths.least = std::max(widths.least, least);
      }
    }
    return widths;
  }

  Widths part_widths(const Plate& plate) const {
    Widths all;
    float row = 0;
    for (const Plate& part : plate.parts) {
      const Widths own = widths(part);
      row = part.hugs && row > 0 ? row + gap_beside(plate) + own.natural : own.natural;
      all = {std::max(all.least, own.least), std::max(all.natural, row)};
      if (!part.hugs) row = 0;
    }
    return all;
  }

  static float indent_of(scene::Align align, float spare) {
    if (align == scene::Align::kLeft) return 0;
    return align == scene::Align::kCenter ? spare / 2 : spare;
  }

  /// Places the pieces from `first` on, which form a row, at the bottom of `area`.
  void end_row(Pieces& pieces, size_t first, scene::Align align, Rect& area) const {
    float taken = 0;
    float high = 0;
    float springs = 0;
    for (size_t index = first; index < pieces.size(); ++index) {
      const Arrangement::Piece& piece = pieces[index];
      const float clearance = piece.span->kind == Span::Kind::kBadge ? sheet_.down(kBadgeClearanceEm) : 0;
      high = std::max(high, height_of_span(*piece.span, piece.font) + clearance);
      if (is_spring(*piece.span)) ++springs;
      if (!is_spring(*piece.span)) taken += (taken > 0 ? span_gap_ : 0) + piece.rect.w;
    }
    const float spare = std::max(0.0F, area.w - taken);
    float x = area.x + (springs > 0 ? 0 : indent_of(align, spare));
    bool has_begun = false;
    for (size_t index = first; index < pieces.size(); ++index) {
      Arrangement::Piece& piece = pieces[index];
      const bool stretches = is_spring(*piece.span);
      if (!stretches && std::exchange(has_begun, true)) x += span_gap_;
      piece.rect = {x, area.bottom(), stretches ? spare / springs : piece.rect.w, high};
      x = piece.rect.right();
      if (piece.span->kind == Span::Kind::kRule) piece.rect = piece.rect.inset(std::min(span_gap_, piece.rect.w / 2));
    }
    area.h += high;
  }

  /// A span that does not fit begins a new row, and a text that is wider than a row is wrapped. An icon at the end of
  /// a line only repeats its words, so it is left out instead.
  void add_line(const Line& line, scene::Align align, Rect& area, Pieces& pieces) const {
    const bool ends_in_icon = line.size() > 1 && line.back().kind == Span::Kind::kIcon;
    const bool is_brief =
        width_of_line(std::span(line).first(line.size() - (ends_in_icon ? 1 : 0)), false) > area.w + kSlackPx;
    size_t first = pieces.size();
    float taken = 0;
    const auto add = [&](const Span& span, std::string text, scene::FontSize font, float wide, bool breaks) {
      const float needed = is_spring(span) ? 0 : (taken > 0 ? span_gap_ : 0) + wide;
      if (taken > 0 && (breaks || taken + needed > area.w + kSlackPx)) {
        if (span.kind == Span::Kind::kIcon && &span == &line.back()) return;
        end_row(pieces, first, align, area);
        first = pieces.size();
        taken = wide;
      } else {
        taken += needed;
      }
      pieces.push_back({&span, std::move(text), font, {0, 0, wide, 0}});
    };
    for (const Span& span : line) {
      const scene::FontSize font = font_of(span, is_brief);
      const std::string& text = text_of(span, is_brief);
      const float wide = width_of_span(span, is_brief);
      const bool is_code = span.kind == Span::Kind::kCode;
      const float room = is_code && taken > 0 ? area.w - taken - span_gap_ : area.w;
      if (!is_wrappable(span) || wide <= room + kSlackPx) {
        add(span, text, font, wide, false);
        continue;
      }
      const std::vector<std::string> rows =
          is_code ? code_rows(sheet_, text, font, room) : sheet_.wrapped(text, font, room + kSlackPx);
      for (const std::string& row : rows) add(span, row, font, sheet_.width(row, font), &row != rows.data());
    }
    end_row(pieces, first, align, area);
  }

  void add_parts(const Plate& plate, Rect& area, std::vector<Rect>& rects) const {
    const float gap = gap_beside(plate);
    size_t first = 0;
    float taken = 0;
    const auto end_parts_row = [&] {
      float high = 0;
      for (size_t index = first; index < rects.size(); ++index) high = std::max(high, rects[index].h);
      if (first > 0) area.h += has_gap_above(plate, first) ? part_gap_ : 0;
      for (size_t index = first; index < rects.size(); ++index) {
        rects[index].x += area.x + indent_of(plate.align, area.w - taken);
        rects[index].y = area.bottom() + (high - rects[index].h) / 2;
      }
      area.h += high;
      first = rects.size();
      taken = 0;
    };
    for (const Plate& part : plate.parts) {
      const scene::Size size = arrange(part, area.w).size;
      if (taken > 0 && taken + gap + size.w > area.w + kSlackPx) end_parts_row();
      const float x = taken > 0 ? taken + gap : 0;
      rects.push_back({x, 0, size.w, size.h});
      taken = x + size.w;
    }
    if (first < rects.size()) end_parts_row();
  }

  /// The lines of a listing touch each other.
  static bool has_gap_above(const Plate& plate, size_t part) {
    const std::optional<Frame>& frame = plate.parts[part].frame;
    return !frame || frame->stroke_em > 0;
  }

  const Sheet& sheet_;
  const float span_gap_;
  const float part_gap_;
};

Rect draw_in_sprite(Sheet& sheet, const Plate& plate, Rect place, const Plate& owner) {
  const Typesetter setter(sheet);
  const Typesetter::Arrangement arranged = setter.arrange(plate, place.w);
  const Rect rect = {place.x, place.y, arranged.size.w, arranged.size.h};
  const Plate& named = plate.id.empty() ? owner : plate;
  sheet.add(named.id, rect, named.pointers, [&](scene::Canvas& canvas) {
    if (const std::optional<Frame>& frame = plate.frame)
      canvas.box(rect, frame->radius_em * sheet.u, frame->fill, {frame->ink, frame->stroke_em * sheet.u, frame->style});
    for (const auto& piece : arranged.pieces) setter.draw_piece(canvas, piece, {rect.x, rect.y});
  });
  for (size_t index = 0; index < plate.parts.size(); ++index) {
    const Rect& part = arranged.parts[index];
    draw_in_sprite(sheet, plate.parts[index], {rect.x + part.x, rect.y + part.y, part.w, part.h}, named);
  }
  return rect;
}

}  // namespace

Span text_span(std::string text, Role role, Type type, std::string brief) {
  return {.text = std::move(text), .type = type, .ink = ink_of(role), .brief = std::move(brief)};
}

Span badge_span(std::string text, scene::Ink hue, Type type) {
  return {Span::Kind::kBadge, std::move(text), type, hue};
}

Span name_span(const Sheet& sheet, const std::string& client, Type type) {
  return badge_span(sheet.name_of(client), sheet.hue(client), type);
}

Span icon_span(scene::Glyph glyph, scene::Ink ink, Type type) {
  return {Span::Kind::kIcon, std::string(scene::text_of(glyph)), type, ink};
}

Span ring_span(float share, scene::Ink ink) { return {.kind = Span::Kind::kRing, .ink = ink, .share = share}; }

Widths widths_of(const Sheet& sheet, const Plate& plate) { return Typesetter(sheet).widths(plate); }

Widths widths_of(const Sheet& sheet, const Plates& plates) {
  Widths all;
  for (const Plate& plate : plates) {
    const Widths own = widths_of(sheet, plate);
    all = {std::max(all.least, own.least), std::max(all.natural, own.natural)};
  }
  return all;
}

float height_of(const Sheet& sheet, const Plate& plate, float width) {
  return Typesetter(sheet).arrange(plate, width).size.h;
}

float height_of(const Sheet& sheet, const Plates& plates, float width) {
  float height = 0;
  for (const Plate& plate : plates)
    height += (height > 0 ? sheet.down(kPartGapEm) : 0) + height_of(sheet, plate, width);
  return height;
}

Rect draw_plate(Sheet& sheet, const Plate& plate, Rect place) { return draw_in_sprite(sheet, plate, place, plate); }

Rect draw_plates(Sheet& sheet, const Plates& plates, Rect place) {
  const float height = height_of(sheet, plates, place.w);
  const Rect all = {place.x, place.center().y - height / 2, place.w, height};
  Rect rest = all;
  for (const Plate& plate : plates) {
    const float high = draw_plate(sheet, plate, rest).h;
    if (high > 0) rest.y += high + sheet.down(kPartGapEm);
  }
  return all;
}

void draw_ring(scene::Canvas& canvas, scene::Point center, float radius, float share, scene::Stroke stroke) {
  constexpr int kSegments = 24;  // always as many, so that one ring can turn into another
  constexpr float kLeastShare = 0.01F;
  radius -= stroke.width / 2;
  canvas.circle(center, radius, ink_of(Role::kBackground), {ink_of(Role::kLine), stroke.width});
  if (share < kLeastShare) return;
  std::vector<scene::Point> arc;
  for (int index = 0; index <= kSegments; ++index) {
    const float angle = 2 * std::numbers::pi_v<float> * share * static_cast<float>(index) / kSegments;
    arc.push_back({center.x + radius * std::sin(angle), center.y - radius * std::cos(angle)});
  }
  canvas.path(std::move(arc), stroke, 0);
}

void draw_icon(scene::Canvas& canvas, scene::Glyph glyph, scene::Point center, float px, scene::Ink ink) {
  canvas.text({center.x - px, center.y - px / 2, 2 * px, px}, scene::text_of(glyph),
              centered({scene::Font::kIcon, px}, ink));
}

}  // namespace lockstep::views
