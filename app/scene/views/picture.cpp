#include "scene/views/picture.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "recipes/fields.h"

namespace lockstep::views {
namespace {

using scene::Shape;

float between(float from, float to, float share) { return from + (to - from) * share; }
scene::Point between(scene::Point from, scene::Point to, float share) {
  return {between(from.x, to.x, share), between(from.y, to.y, share)};
}
scene::Rect between(const scene::Rect& from, const scene::Rect& to, float share) {
  return {between(from.x, to.x, share), between(from.y, to.y, share), between(from.w, to.w, share),
          between(from.h, to.h, share)};
}

/// `shape` on its way to the position and size of `goal`, which has the same type.
Shape moved_towards(Shape shape, const Shape& goal, float share) {
  std::visit(
      overloaded{[&](scene::Box& box) { box.rect = between(box.rect, std::get<scene::Box>(goal).rect, share); },
                 [&](scene::Circle& circle) {
                   const auto& other = std::get<scene::Circle>(goal);
                   circle.center = between(circle.center, other.center, share);
                   circle.radius = between(circle.radius, other.radius, share);
                 },
                 [&](scene::Line& line) {
                   line.from = between(line.from, std::get<scene::Line>(goal).from, share);
                   line.to = between(line.to, std::get<scene::Line>(goal).to, share);
                 },
                 [&](scene::Path& path) {
                   const std::vector<scene::Point>& points = std::get<scene::Path>(goal).points;
                   for (size_t i = 0; i < points.size() && points.size() == path.points.size(); ++i)
                     path.points[i] = between(path.points[i], points[i], share);
                 },
                 [&](scene::Text& text) { text.rect = between(text.rect, std::get<scene::Text>(goal).rect, share); }},
      shape);
  return shape;
}

/// Text is gone at half opacity, so that an old and a new label are never seen on top of each other.
void add_faded(Sprite& sprite, Shape shape, float opacity) {
  if (std::holds_alternative<scene::Text>(shape)) opacity = 2 * opacity - 1;
  constexpr float kInvisible = 0.02F;  // Such shapes would pile up when one fade interrupts another.
  if (opacity < kInvisible) return;
  std::visit(overloaded{[&](scene::Text& text) { text.ink.opacity *= opacity; },
                        [&](auto& other) {
                          other.stroke.ink.opacity *= opacity;
                          if constexpr (requires { other.fill; }) other.fill.opacity *= opacity;
                        }},
             shape);
  sprite.shapes.push_back(std::move(shape));
}

Sprite faded_sprite(const Sprite& sprite, float opacity) {
  Sprite result = {sprite.id, sprite.rect, sprite.pointers, {}};
  for (const Shape& shape : sprite.shapes) add_faded(result, shape, opacity);
  return result;
}

bool differ_only_in_place(const Shape& one, const Shape& other) {
  return std::visit(overloaded{[&](const scene::Text& text) {
                                 scene::Text same = std::get<scene::Text>(other);
                                 same.rect = text.rect;
                                 return same == text;
                               },
                               [&]<class Drawn>(const Drawn& drawn) {
                                 const Drawn& second = std::get<Drawn>(other);
                                 if constexpr (requires { drawn.fill; }) {
                                   if (drawn.fill != second.fill) return false;
                                 }
                                 if constexpr (requires { drawn.points; }) {
                                   if (drawn.points.size() != second.points.size()) return false;
                                 }
                                 return drawn.stroke == second.stroke;
                               }},
                    one);
}

Sprite blended_sprite(const Sprite& from, const Sprite& to, float share) {
  Sprite result = {to.id, between(from.rect, to.rect, share), to.pointers, {}};
  for (size_t i = 0; i < std::max(from.shapes.size(), to.shapes.size()); ++i) {
    const Shape* old = i < from.shapes.size() ? &from.shapes[i] : nullptr;
    const Shape* now = i < to.shapes.size() ? &to.shapes[i] : nullptr;
    const bool paired = old != nullptr && now != nullptr && old->index() == now->index();
    if (paired && differ_only_in_place(*old, *now)) {
      result.shapes.push_back(moved_towards(*old, *now, share));
      continue;
    }
    if (old != nullptr) add_faded(result, paired ? moved_towards(*old, *now, share) : *old, 1 - share);
    if (now != nullptr) add_faded(result, paired ? moved_towards(*now, *old, 1 - share) : *now, share);
  }
  return result;
}

/// A part of a timeline, `share` of the way from its own scale to another.
Sprite rescaled(Sprite sprite, const TimeScale& own, const TimeScale& other, float share) {
  if (own == other) return sprite;
  const auto move = [&](float& x) { x = between(x, own.x_on(other, x), share); };
  const auto stretch = [&](scene::Rect& rect) {
    float right = rect.right();
    move(rect.x);
    move(right);
    rect.w = right - rect.x;
  };
  for (Shape& shape : sprite.shapes) {
    std::visit(
        overloaded{[&](scene::Box& box) { stretch(box.rect); }, [&](scene::Circle& circle) { move(circle.center.x); },
                   [&](scene::Line& line) {
                     move(line.from.x);
                     move(line.to.x);
                   },
                   [&](scene::Text& text) { move(text.rect.x); }, [](scene::Path& /*none*/) {}},
        shape);
  }
  return sprite;
}

}  // namespace

scene::Rect ink_rect(const scene::Text& text, const scene::TextMeasure& measure) {
  const float wide = measure.width(text.text, text.size);
  const float spare = text.rect.w - wide;
  const float indent = text.align == scene::Align::kLeft ? 0 : text.align == scene::Align::kCenter ? spare / 2 : spare;
  return {text.rect.x + indent, text.rect.center().y - text.size.px / 2, wide, text.size.px};
}

bool intersects(const scene::Rect& one, const scene::Rect& other) {
  return one.x < other.right() && other.x < one.right() && one.y < other.bottom() && other.y < one.bottom();
}

void shrink(Picture& picture, float scale) {
  const auto point = [&](scene::Point& at) { at = {scale * at.x, scale * at.y}; };
  const auto rect = [&](scene::Rect& at) { at = {scale * at.x, scale * at.y, scale * at.w, scale * at.h}; };
  const auto shrink_shape = [&]<class Drawn>(Drawn& shape) {
    if constexpr (requires { shape.rect; }) rect(shape.rect);
    if constexpr (requires { shape.center; }) point(shape.center);
    if constexpr (requires { shape.points; }) std::for_each(shape.points.begin(), shape.points.end(), point);
    if constexpr (requires { shape.from; }) {
      point(shape.from);
      point(shape.to);
    }
    if constexpr (requires { shape.radius; }) shape.radius *= scale;
    if constexpr (requires { shape.arrow; }) shape.arrow *= scale;
    if constexpr (requires { shape.stroke; }) shape.stroke.width *= scale;
    if constexpr (requires { shape.size; }) shape.size.px *= scale;
  };
  for (Sprite& sprite : picture.sprites) {
    rect(sprite.rect);
    for (Shape& shape : sprite.shapes) std::visit(shrink_shape, shape);
  }
  rect(picture.caption_slot);
  picture.is_legible = false;
  picture.time_scale.reset();
}

scene::Rect transposed(const scene::Rect& rect) { return {rect.y, rect.x, rect.h, rect.w}; }

void transpose(Picture& picture) {
  const auto point = [](scene::Point& at) { std::swap(at.x, at.y); };
  const auto transpose_shape = [&]<class Drawn>(Drawn& shape) {
    if constexpr (requires { shape.rect; }) shape.rect = transposed(shape.rect);
    if constexpr (requires { shape.center; }) point(shape.center);
    if constexpr (requires { shape.points; }) std::for_each(shape.points.begin(), shape.points.end(), point);
    if constexpr (requires { shape.from; }) {
      point(shape.from);
      point(shape.to);
    }
  };
  for (Sprite& sprite : picture.sprites) {
    sprite.rect = transposed(sprite.rect);
    for (Shape& shape : sprite.shapes) std::visit(transpose_shape, shape);
  }
}

bool Sprite::is_solid() const {
  constexpr ThingKind kSolid[] = {ThingKind::kClient,    ThingKind::kClientChip,    ThingKind::kZnode,
                                  ThingKind::kField,     ThingKind::kServer,        ThingKind::kResource,
                                  ThingKind::kWrite,     ThingKind::kNote,          ThingKind::kTurnControl,
                                  ThingKind::kTaskPanel, ThingKind::kFoldedClients, ThingKind::kGateway,
                                  ThingKind::kModelLock};
  return std::any_of(std::begin(kSolid), std::end(kSolid), [&](ThingKind kind) { return stands_for(id, kind); });
}

const Sprite* Picture::find(std::string_view id) const {
  const auto found = std::find_if(sprites.begin(), sprites.end(), [&](const Sprite& one) { return one.id == id; });
  return found == sprites.end() ? nullptr : &*found;
}

bool Picture::draws(std::string_view pointer) const {
  return std::any_of(sprites.begin(), sprites.end(), [&](const Sprite& one) {
    return std::find(one.pointers.begin(), one.pointers.end(), pointer) != one.pointers.end();
  });
}

scene::Scene flatten(const Picture& picture) {
  scene::Scene result;
  result.size = picture.size;
  for (const Sprite& sprite : picture.sprites) {
    for (const Shape& shape : sprite.shapes) {
      if (auto* text = std::get_if<scene::Text>(&result.shapes.emplace_back(shape)))
        text->region = static_cast<int32_t>(result.regions.size());
    }
    result.regions.push_back({sprite.is_leaving ? "" : sprite.id, sprite.rect, {}, -1, true});
  }
  return result;
}

Picture blend(const Picture& from, const Picture& to, float share) {
  if (share >= 1) return to;
  Picture result = {to.size, {}, to.densities, to.caption_slot, to.is_legible, to.time_scale, to.timeline};
  // When rows become columns, things would pass through each other.
  const bool moves = from.densities.is_upright == to.densities.is_upright;
  for (const Sprite& sprite : to.sprites) {
    const Sprite* old = moves ? from.find(sprite.id) : nullptr;
    // The shapes of a timeline change their number with every event, and would flicker if they were paired.
    if (old != nullptr && sprite.follows_time) {
      const Picture& nearer = share < 0.5F ? from : to;
      const Picture& farther = share < 0.5F ? to : from;
      const Sprite& part = share < 0.5F ? *old : sprite;
      const float distance = std::min(share, 1 - share);
      const bool stretches = nearer.time_scale && farther.time_scale && nearer.timeline == farther.timeline;
      result.sprites.push_back(stretches ? rescaled(part, *nearer.time_scale, *farther.time_scale, distance) : part);
      continue;
    }
    result.sprites.push_back(old != nullptr ? blended_sprite(*old, sprite, share) : faded_sprite(sprite, share));
  }
  for (const Sprite& sprite : from.sprites) {
    if (moves && to.find(sprite.id) != nullptr) continue;
    // A button is gone before its card has moved away from it.
    const float speed = stands_for(sprite.id, ThingKind::kTurnControl) ? 4 : 1;
    result.sprites.emplace_back(faded_sprite(sprite, 1 - speed * share)).is_leaving = true;
  }
  return result;
}

}  // namespace lockstep::views
