#include "scene/views/squeeze.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "recipes/fields.h"
#include "scene/views/parts.h"

namespace lockstep::views {
namespace {

/// A range of y, and the length that it must keep. It never grows.
struct KeptSpan {
  float top = 0;
  float bottom = 0;
  float least = 0;
};

/// Works out the vertical distances that a picture needs.
class Clearances {
 public:
  Clearances(const Picture& picture, float px, const scene::TextMeasure& measure) : u_(px), measure_(measure) {
    for (const Sprite& sprite : picture.sprites) {
      for (const scene::Shape& shape : sprite.shapes) std::visit([this](const auto& one) { add(one); }, shape);
      if (stands_for(sprite.id, ThingKind::kTurnControl)) keep(sprite.rect);
      if (stands_for(sprite.id, ThingKind::kSlider)) knob_y_ = sprite.rect.center().y;
      if (stands_for(sprite.id, ThingKind::kCaption)) add_level(sprite.rect, sprite.rect.y, kEdgeEm * u_);
    }
    if (knob_y_) spans.push_back({top_, *knob_y_, *knob_y_ - top_});
    for (const Level& upper : levels_) {
      const float to_edge = upper.reach + kRimEm * u_;
      spans.insert(spans.end(), {{top_, upper.y, to_edge}, {upper.y, bottom_, to_edge}});
      for (const Level& lower : levels_) {
        if (upper.y < lower.y && upper.left < lower.right && lower.left < upper.right)
          spans.push_back({upper.y, lower.y, upper.reach + lower.reach});
      }
    }
  }

  std::vector<KeptSpan> spans;

 private:
  /// An edge or the middle of a line of text. Whatever is above or below it stays `reach` away.
  struct Level {
    float y = 0;
    float left = 0;
    float right = 0;
    float reach = 0;
  };

  static constexpr float kEdgeEm = 0.14F;
  static constexpr float kMarginEm = 0.4F;  // above and below the picture
  static constexpr float kRimEm = 0.1F;     // the least that is left of it
  static constexpr float kIconEm = 1.85F;   // nothing larger is a disc or an icon
  static constexpr float kBarEm = 0.9F;     // the least height of a box
  static constexpr float kWireEm = 1.2F;    // the least height of a line
  static constexpr float kTextReach = 0.59F;
  static constexpr float kLargeNumberReach = 0.5F;  // digits have no descenders

  void add_level(scene::Rect across, float y, float reach) {
    levels_.push_back({y, across.x, across.right(), reach});
    top_ = std::min(top_, y - reach - kMarginEm * u_);
    bottom_ = std::max(bottom_, y + reach + kMarginEm * u_);
  }
  void keep(scene::Rect rect) { spans.push_back({rect.y, rect.bottom(), rect.h}); }

  void add_frame(scene::Rect rect) {
    add_level(rect, rect.y, kEdgeEm * u_);
    add_level(rect, rect.bottom(), kEdgeEm * u_);
    spans.push_back({rect.y, rect.bottom(), kBarEm * u_});
    if (std::max(rect.w, rect.h) <= kIconEm * u_) keep(rect);
  }
  void add(const scene::Box& box) { add_frame(box.rect); }
  void add(const scene::Circle& circle) { add_frame(scene::bounds_of(circle)); }

  void add(const scene::Text& text) {
    const scene::Rect ink = ink_rect(text, measure_);
    add_level(ink, text.rect.center().y, (ink.h > kIconEm * u_ ? kLargeNumberReach : kTextReach) * ink.h);
  }

  void add(const scene::Line& line) {
    const auto [left, right] = std::minmax(line.from.x, line.to.x);
    const auto [top, bottom] = std::minmax(line.from.y, line.to.y);
    const scene::Rect across = scene::Rect{left, top, right - left, 0}.inset(-line.stroke.width);
    add_level(across, top, kEdgeEm * u_);
    add_level(across, bottom, kEdgeEm * u_);
    spans.push_back({top, bottom, kWireEm * u_});
  }
  void add(const scene::Path& path) {
    constexpr size_t kCornersMax = 8;
    if (path.points.size() > kCornersMax) return;  // The arc of a timer lies on a circle, which keeps its size.
    for (size_t i = 1; i < path.points.size(); ++i) add(scene::Line{path.points[i - 1], path.points[i], path.stroke});
  }

  const float u_;
  const scene::TextMeasure& measure_;
  std::vector<Level> levels_;
  float top_ = std::numeric_limits<float>::max();
  float bottom_ = std::numeric_limits<float>::lowest();
  std::optional<float> knob_y_;  // of the last slider; nothing above it moves while it is dragged
};

/// A monotone, piecewise linear map of y that gives every span its length, and is no steeper than 1.
class VerticalMap {
 public:
  /// Requires a span.
  VerticalMap(std::vector<KeptSpan> spans, float height) {
    for (const KeptSpan& span : spans) from_.insert(from_.end(), {span.top, span.bottom});
    std::sort(from_.begin(), from_.end());
    from_.erase(std::unique(from_.begin(), from_.end()), from_.end());
    lengths_.resize(from_.size());
    // Short spans come first, because what they get also counts for the long ones around them.
    std::stable_sort(spans.begin(), spans.end(), [](const KeptSpan& one, const KeptSpan& other) {
      return one.bottom - one.top < other.bottom - other.top;
    });
    for (const KeptSpan& span : spans) widen(span);
    if (total() < height) restore_padding(spans, height);
    widen({from_.front(), from_.back(), height});
    to_.resize(from_.size());
    std::partial_sum(lengths_.begin(), lengths_.end(), to_.begin());
  }

  float total() const { return std::accumulate(lengths_.begin(), lengths_.end(), 0.0F); }
  void shift(float by) {
    for (float& y : to_) y += by;
  }

  float at(float y) const {
    y = std::clamp(y, from_.front(), from_.back());
    const size_t end = std::max<size_t>(1, index_of(y));
    const float share = (y - from_[end - 1]) / (from_[end] - from_[end - 1]);
    return std::lerp(to_[end - 1], to_[end], share);
  }
  scene::Point at(scene::Point point) const { return {point.x, at(point.y)}; }
  scene::Rect at(scene::Rect rect) const { return {rect.x, at(rect.y), rect.w, at(rect.bottom()) - at(rect.y)}; }

 private:
  size_t index_of(float y) const {
    return static_cast<size_t>(std::lower_bound(from_.begin(), from_.end(), y) - from_.begin());
  }

  /// Each piece of the span gets back the same share of what it has lost.
  void widen(const KeptSpan& span) {
    const size_t first = index_of(span.top) + 1;
    const size_t last = index_of(span.bottom);
    const float whole = span.bottom - span.top;
    const float wanted = std::min(span.least, whole);
    float length = 0;
    for (size_t i = first; i <= last && length < wanted; ++i) length += lengths_[i];
    if (length >= wanted) return;
    for (size_t i = first; i <= last; ++i)
      lengths_[i] = std::lerp(lengths_[i], from_[i] - from_[i - 1], (wanted - length) / (whole - length));
  }

  /// Spare height goes to padding before it goes to empty bands.
  void restore_padding(const std::vector<KeptSpan>& spans, float height) {
    constexpr float kComfort = 1.5F;
    const std::vector<float> least = lengths_;
    const float least_total = total();
    for (const KeptSpan& span : spans) widen({span.top, span.bottom, kComfort * span.least});
    if (total() <= height) return;
    const float share = (height - least_total) / (total() - least_total);
    for (size_t i = 0; i < least.size(); ++i) lengths_[i] = std::lerp(least[i], lengths_[i], share);
  }

  std::vector<float> from_;
  std::vector<float> lengths_;  // of the piece that ends at each of `from_`
  std::vector<float> to_;
};

void map_shape(scene::Shape& shape, const VerticalMap& map) {
  std::visit(overloaded{[&](scene::Box& box) {
                          box.rect = map.at(box.rect);
                          box.radius = std::min(box.radius, box.rect.h / 2);
                        },
                        [&](scene::Circle& circle) { circle.center = map.at(circle.center); },
                        [&](scene::Line& line) {
                          line.from = map.at(line.from);
                          line.to = map.at(line.to);
                        },
                        [&](scene::Path& path) {
                          for (scene::Point& point : path.points) point = map.at(point);
                        },
                        [&](scene::Text& text) {
                          const float middle = map.at(text.rect.center().y);
                          text.rect.h = std::max(text.size.px, map.at(text.rect).h);
                          text.rect.y = middle - text.rect.h / 2;
                        }},
             shape);
}

/// Whether a shape of the sprite reaches from one side of `strip` to the other.
bool crosses_strip(const Sprite& sprite, scene::Rect strip) {
  return std::any_of(sprite.shapes.begin(), sprite.shapes.end(), [&](const scene::Shape& shape) {
    const scene::Rect bounds = scene::bounds_of(shape);
    return bounds.y < strip.bottom() && bounds.x < strip.x && bounds.right() > strip.right();
  });
}

}  // namespace

Picture squeezed(Picture picture, float height, float px, const scene::TextMeasure& measure) {
  picture.size.h = height;
  Clearances clearances(picture, px, measure);
  if (clearances.spans.empty()) return picture;
  VerticalMap map(std::move(clearances.spans), height);
  constexpr float kRounding = 0.1F;
  if (map.total() > height + kRounding) picture.size.h = map.total();
  if (picture.find("slider/1") == nullptr) map.shift((picture.size.h - map.total()) / 2);
  for (Sprite& sprite : picture.sprites) {
    sprite.rect = map.at(sprite.rect);
    for (scene::Shape& shape : sprite.shapes) map_shape(shape, map);
  }
  return picture;
}

std::optional<Picture> squeezed_in_columns(Picture picture, float height, float px, const scene::TextMeasure& measure) {
  const Sprite* zookeeper = picture.find(kZooKeeperSprite);
  if (zookeeper == nullptr) return std::nullopt;
  const scene::Rect border = {zookeeper->rect.right() - px / 2, 0, px, zookeeper->rect.bottom()};
  const auto is_in_column = [&](const Sprite& one) { return one.rect.x >= border.x && one.rect.y < border.bottom(); };
  Picture column;
  Picture rest;
  for (const Sprite& sprite : picture.sprites) {
    if (crosses_strip(sprite, border)) return std::nullopt;
    (is_in_column(sprite) ? column : rest).sprites.push_back(sprite);
  }
  if (column.sprites.empty()) return std::nullopt;
  rest = squeezed(std::move(rest), height, px, measure);
  float footer_y = height;
  for (const Sprite& sprite : rest.sprites) {
    if (sprite.rect.right() > border.right()) footer_y = std::min(footer_y, sprite.rect.y);
  }
  column = squeezed(std::move(column), footer_y, px, measure);
  if (rest.size.h > height || column.size.h > footer_y) return std::nullopt;
  auto next_in_column = column.sprites.begin();
  auto next_in_rest = rest.sprites.begin();
  for (Sprite& sprite : picture.sprites) sprite = std::move(is_in_column(sprite) ? *next_in_column++ : *next_in_rest++);
  picture.size.h = height;
  return picture;
}

}  // namespace lockstep::views
