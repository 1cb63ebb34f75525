#include "export/picture.h"

#include <algorithm>
#include <cmath>

#include "scene/canvas.h"

namespace lockstep::picture {
namespace {

constexpr float kTitleHeightEm = 2;

float text_px(const PictureOptions& options) { return options.font_px > 0 ? options.font_px : font_for(options.size); }

/// Outlines the client's card, or else the stack into which it is folded.
void highlight(scene::Canvas& canvas, const views::Picture& picture, const PictureOptions& options, float top) {
  constexpr float kGapEm = 0.2F;
  constexpr float kRadiusEm = 0.6F;
  constexpr float kWidthEm = 0.09F;
  const views::Sprite* card = picture.find(scene::region_id(scene::ThingKind::kClient, options.chosen));
  for (const views::Sprite& sprite : picture.sprites) {
    if (card == nullptr && scene::stands_for(sprite.id, scene::ThingKind::kFoldedClients)) card = &sprite;
  }
  if (card == nullptr) return;
  const float px = text_px(options);
  scene::Rect ring = card->rect.inset(-kGapEm * px);
  ring.y += top;
  canvas.box(ring, kRadiusEm * px, {.opacity = 0}, {{.role = scene::Role::kText}, kWidthEm * px});
}

}  // namespace

float font_for(scene::Size size) {
  // A lesson's picture has this much room in the window.
  constexpr float kWidthEm = 43;
  constexpr float kHeightEm = 32;
  constexpr float kLeastPx = 12;
  return std::max(kLeastPx, std::round(std::min(size.w / kWidthEm, size.h / kHeightEm)));
}

views::Look look_for(const PictureOptions& options, const scene::TextMeasure& measure, bool has_title) {
  const float px = text_px(options);
  const float title_height = has_title ? std::round(kTitleHeightEm * px) : 0;
  return {&measure, {options.size.w, options.size.h - title_height}, px, options.language};
}

scene::Scene framed(const views::Picture& picture, const std::string& title, const scene::TextMeasure& measure,
                    const PictureOptions& options) {
  const views::Look look = look_for(options, measure, !title.empty());
  const float top = options.size.h - look.size.h;
  const scene::Size margin = look.margin();
  scene::Canvas overlay(options.size, measure);
  overlay.text({margin.w, margin.h, options.size.w - 2 * margin.w, top - margin.h}, title,
               {{scene::Font::kBold, look.px}, {.role = scene::Role::kText}});
  if (!options.chosen.empty()) highlight(overlay, picture, options, top);
  scene::Scene image = {options.size, {}, {}};
  scene::append(image, views::flatten(picture), {0, top});
  scene::append(image, overlay.take(), {0, 0});
  return image;
}

scene::Scene picture_of(const std::vector<Exhibit>& exhibits, const scene::TextMeasure& measure,
                        PictureOptions options) {
  scene::Scene image = {options.size, {}, {}};
  options.size.h = std::floor(options.size.h / static_cast<float>(exhibits.size()));
  float top = 0;
  for (const Exhibit& exhibit : exhibits) {
    const views::Picture picture = exhibit.draw(look_for(options, measure, !exhibit.title.empty()));
    scene::append(image, framed(picture, exhibit.title, measure, options), {0, top});
    top += options.size.h;
  }
  return image;
}

}  // namespace lockstep::picture
