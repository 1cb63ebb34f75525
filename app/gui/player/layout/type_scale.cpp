#include "gui/player/layout/type_scale.h"

#include <algorithm>
#include <cmath>

#include "gui/model/gui.h"
#include "gui/model/limits.h"

namespace lockstep::layout {
namespace {

constexpr scene::Size kLaptop = {1366, 768};
constexpr scene::Size kTablet = {768, 1024};
constexpr TypeScale kOnLaptop = {
    .least = 14, .reading = 18, .narration = 20, .question = 20, .headline = 25, .picture = 22};
constexpr TypeScale kOnPhone = {
    .least = 14, .reading = 14, .narration = 16, .question = 16, .headline = 19, .picture = 18, .touch = 44};
constexpr TypeScale kOnSlide = {
    .least = 20, .reading = 21, .narration = 21, .question = 28, .headline = 28, .picture = 25};  // 1280x720

/// `larger` is what the user has added, in pixels. It never enlarges the least size, nor shrinks a picture's text.
TypeScale scaled_type(const TypeScale& base, float factor, float larger) {
  const auto size = [&](float px, float more) { return std::max(gui::kFontPxMin, std::round(px * factor + more)); };
  return {.least = size(base.least, std::min(0.0F, larger)),
          .reading = size(base.reading, larger),
          .narration = size(base.narration, larger),
          .question = size(base.question, larger),
          .headline = size(base.headline, larger),
          .picture = size(base.picture, std::max(0.0F, larger)),
          .touch = std::ceil(base.touch * factor)};
}

}  // namespace

TypeScale type_scale(const gui::View& view, scene::Size window) {
  if (view.presenter.on()) return scaled_type(kOnSlide, view.font_px / kOnSlide.reading, 0);
  const float density = view.pixel_scale;
  const float larger = view.font_px - density * gui::font_for({window.w / density, window.h / density});
  if (view.narrow || window.h < kLowestDesktop * density) return scaled_type(kOnPhone, density, larger);
  const scene::Size usual = view.portrait ? kTablet : kLaptop;
  const float growth = std::min(window.w / usual.w, window.h / usual.h);
  return scaled_type(kOnLaptop, std::max(density, growth), larger);
}

}  // namespace lockstep::layout
