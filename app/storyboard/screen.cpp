#include "storyboard/screen.h"

#include <algorithm>
#include <cmath>

namespace lockstep::storyboard {

Screen screen_of(scene::Rect window, bool portrait, float larger_px, float pixel_scale) {
  Screen screen;
  const float natural_px = portrait ? pixel_scale * std::clamp(std::round(window.w / 36 / pixel_scale), 16.0F, 28.0F)
                                    : std::max(20.0F, std::round(std::min(window.w / 68, window.h / 38.4F)));
  screen.text_px = std::max(12.0F, natural_px + larger_px);
  screen.picture_px = std::round(1.1F * std::max(natural_px, screen.text_px));
  screen.least_px = std::max(14 * pixel_scale, std::round(0.7F * natural_px));
  screen.bar = {window.x, window.y, window.w, std::round(2.5F * natural_px)};
  const float top = screen.bar.bottom();
  const float below = std::max(2.0F, window.bottom() - top);
  if (portrait) {
    screen.picture = {window.x, top, window.w, std::round(std::min(0.55F * below, 0.87F * window.w))};
    screen.side = {window.x, screen.picture.bottom(), window.w, below - screen.picture.h};
  } else {
    const float side = std::round(std::min(0.5F * window.w, std::max(0.33F * window.w, 18 * screen.text_px)));
    screen.picture = {window.x, top, window.w - side, below};
    screen.side = {screen.picture.right(), top, side, below};
  }
  const float buttons = std::round(std::min((portrait ? 3.2F : 3.8F) * screen.text_px, screen.side.h / 2));
  screen.buttons = {screen.side.x, screen.side.bottom() - buttons, screen.side.w, buttons};
  return screen;
}

views::Look stop_look(const Screen& screen, const scene::TextMeasure& measure, i18n::Language language) {
  return {.measure = &measure,
          .size = {screen.picture.w, screen.picture.h},
          .px = screen.picture_px,
          .language = language,
          .least_px = screen.least_px};
}

views::Look side_look(const Screen& screen, const scene::TextMeasure& measure, i18n::Language language) {
  views::Look look = stop_look(screen, measure, language);
  look.size = {look.size.w - std::round(kComparedHeadingShare * look.size.w), std::floor(look.size.h / 2)};
  look.captioned = false;
  return look;
}

}  // namespace lockstep::storyboard
