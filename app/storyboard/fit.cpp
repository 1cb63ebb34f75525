#include "storyboard/fit.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "scene/views/sheet.h"
#include "scene/views/squeeze.h"
#include "storyboard/labels.h"
#include "storyboard/stills.h"

namespace lockstep::storyboard {
namespace {

// In a tight layout, text keeps Look::least_px while the unit of the layout, Look::px, shrinks. These are units, as
// shares of the text size.
constexpr float kUsualTightUnit = 0.93F;
constexpr float kLeastTightUnit = 0.72F;

bool has_legible_size(const views::Look& plain, const Room& room) {
  return views::kSmallScale * plain.px >= room.least_px;
}

/// The unit of the first tight layout. It depends only on the width, so things keep their columns as the text changes.
float first_tight_px(const views::VisibleItems& shown, Room room) {
  room.size.h = views::height_em(room.captioned) * room.px;
  const float px =
      std::clamp(plain_look(shown, room).px, kUsualTightUnit * room.least_px, room.least_px / views::kSmallScale);
  return std::max(1.0F, std::floor(2 * std::min(px, room.px)) / 2);
}

/// True if nothing is cut off or covered, and all text is legible.
bool is_clear_in(const views::Picture& picture, const Room& room) {
  if (picture.size.h > room.size.h) return false;
  const Labels labels = labels_of(picture, *room.measure);
  constexpr float kRounding = 0.01F;
  const auto is_cut = [&](const views::Sprite& one) { return one.is_solid() && one.rect.bottom() > room.size.h + 1; };
  return labels.clipped.empty() && labels.overlapping.empty() &&
         (labels.texts.empty() || labels.smallest_px + kRounding >= room.least_px) &&
         std::none_of(picture.sprites.begin(), picture.sprites.end(), is_cut);
}

std::optional<FittedPicture> squeezed_into(const Room& room, const views::Picture& picture, const views::Look& look) {
  views::Picture cropped = views::squeezed(picture, room.size.h, look.px, *room.measure);
  if (!is_clear_in(cropped, room)) return std::nullopt;
  return FittedPicture{std::move(cropped), look};
}

/// Tries one tight layout: as it is, squeezed, without its caption, and with each column squeezed on its own.
std::optional<FittedPicture> fit_layout(const StopPicture& still, const Room& room, float px) {
  views::Look look = {room.measure, room.size, px, room.language, room.captioned, room.least_px};
  views::Picture picture = still.draw(look);
  const bool keeps_places = !room.may_crop || views::height_em(room.captioned) * px <= room.size.h;
  if (keeps_places && is_clear_in(picture, room)) return FittedPicture{std::move(picture), look};
  if (!room.may_crop) return std::nullopt;
  if (std::optional<FittedPicture> fitted = squeezed_into(room, picture, look)) return fitted;
  look.captioned = false;
  const auto is_caption = [](const views::Sprite& one) {
    return scene::stands_for(one.id, scene::ThingKind::kCaption);
  };
  if (std::erase_if(picture.sprites, is_caption) > 0) {
    if (std::optional<FittedPicture> fitted = squeezed_into(room, picture, look)) return fitted;
  }
  std::optional<views::Picture> columns =
      views::squeezed_in_columns(std::move(picture), room.size.h, px, *room.measure);
  if (!columns || !is_clear_in(*columns, room)) return std::nullopt;
  return FittedPicture{std::move(*columns), look};
}

/// Tries up to `count` tight layouts, from the widest to the narrowest.
std::optional<FittedPicture> fit_tightly(const StopPicture& still, const Room& room, int count) {
  const float last = kLeastTightUnit * room.least_px;
  float first = first_tight_px(still.shown, room);
  // The other frames of a motion may use rows that this one leaves empty.
  if (!room.may_crop) first = std::min(first, room.size.h / views::height_em(room.captioned));
  for (int layout = 0; layout < count && first >= last; ++layout) {
    const float px = std::lerp(first, last, static_cast<float>(layout) / static_cast<float>(count - 1));
    if (std::optional<FittedPicture> fitted = fit_layout(still, room, px)) return fitted;
  }
  if (room.may_crop || !room.captioned) return std::nullopt;
  Room uncaptioned = room;
  uncaptioned.captioned = false;
  return fit_tightly(still, uncaptioned, count);
}

}  // namespace

Room room_of(const views::Look& look) {
  return {look.measure, look.size, look.px, look.least_px, look.language, look.captioned};
}

views::Look plain_look(const views::VisibleItems& shown, const Room& room) {
  views::Look look = {room.measure, room.size, room.px, room.language, room.captioned};
  look.px = views::fitting_px(shown, look);
  return look;
}

float usual_px(const views::VisibleItems& shown, const Room& room) {
  const views::Look plain = plain_look(shown, room);
  return has_legible_size(plain, room) ? plain.px : first_tight_px(shown, room);
}

FittedPicture fit_picture(const StopPicture& still, const Room& room) {
  constexpr int kLayouts = 7;
  constexpr int kLayoutsOfSmallerText = 2;
  constexpr float kSmallerTextShares[] = {0.93F, 0.86F, 0.78F, 0.7F, 0.6F, 0.5F};
  const views::Look plain = plain_look(still.shown, room);
  if (has_legible_size(plain, room)) {
    views::Picture picture = still.draw(plain);
    const bool is_clear = is_clear_in(picture, room);
    if (is_clear || room.least_px == 0) return {std::move(picture), plain, is_clear};
  }
  if (std::optional<FittedPicture> fitted = fit_tightly(still, room, kLayouts)) return std::move(*fitted);
  for (const float share : kSmallerTextShares) {
    Room relaxed = room;
    relaxed.least_px *= share;
    if (std::optional<FittedPicture> fitted = fit_tightly(still, relaxed, kLayoutsOfSmallerText))
      return {std::move(fitted->picture), fitted->look, false};
  }
  return {still.draw(plain), plain, false};
}

FittedPicture fit_motion(const trace::Trace& run, const motion::Motion& motion, const views::VisibleItems& shown,
                         Room room) {
  room.may_crop = false;
  return fit_picture(still_of(run, motion.shots.back().position, shown), room);
}

}  // namespace lockstep::storyboard
