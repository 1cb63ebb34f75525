#include "scene/timeline/signs.h"

#include <algorithm>

#include <fmt/format.h>

#include "scene/views/plate.h"

namespace lockstep::timeline {
namespace {

using scene::Rect;
using scene::Role;
using views::ink_of;
using views::Sheet;

/// With the space before it.
float icon_room(const Sheet& sheet, const Bar& bar) {
  return bar.icon ? views::kBarPaddingEm * sheet.u + sheet.small.px : 0;
}

/// In a thick bar, what it lies on stays visible around it.
Rect fault_rect(const Sheet& sheet, Rect bar) {
  const float rim = std::max(0.0F, (bar.h - views::kThickestFaultEm * sheet.u) / 2);
  return {bar.x, bar.y + rim, bar.w, bar.h - 2 * rim};
}

/// It has as many decimals as the step between two ticks.
std::string tick_words(TimeUs time_us, TimeUs step_us, i18n::Language language) {
  size_t decimals = 0;
  for (TimeUs unit = kSecond; step_us % unit != 0; unit /= 10) ++decimals;
  std::string number = std::to_string(time_us / kSecond);
  if (decimals > 0 && time_us > 0) number += "." + fmt::format("{:06}", time_us % kSecond).substr(0, decimals);
  return i18n::tr(language, "picture.seconds", number);
}

float legend_entry_width(const Sheet& sheet, i18n::Key word) {
  return views::kLegendArrowEm * sheet.u + sheet.width(sheet.say(word), sheet.small);
}

}  // namespace

void draw_bar(const Sheet& sheet, scene::Canvas& canvas, const Bar& bar, Rect rect) {
  const float u = sheet.u;
  if (bar.kind == BarKind::kWait) {
    if (rect.w < views::kThinnestBarEm * u) return;
    return canvas.line({rect.x, rect.center().y}, {rect.right(), rect.center().y},
                       {bar.fill, views::kStrongOutlineEm * u, scene::LineStyle::kDotted});
  }
  scene::Ink fill = bar.fill;
  if (bar.kind == BarKind::kFault) {
    rect = fault_rect(sheet, rect);
    fill.opacity = views::kFaultOpacity;
  }
  rect.w = std::max(rect.w, views::kThinnestBarEm * u);
  const scene::Stroke outline = {bar.outline.value_or(scene::Ink()), bar.outline ? views::kHairlineEm * u : 0};
  // The corners of hundreds of thin bars would take most of a frame.
  const float radius = views::kBarRadiusEm * u;
  canvas.box(rect, rect.w < 4 * radius ? 0 : radius, fill, outline);
}

float words_room(const Sheet& sheet, const std::string& words) {
  return sheet.width(words, sheet.small) + 2 * views::kBarPaddingEm * sheet.u;
}

float least_bar_width(const Sheet& sheet, const Bar& bar) {
  if (bar.needs_label) return words_room(sheet, bar.labels.back()) + 1;
  return bar.icon ? icon_room(sheet, bar) + views::kBarPaddingEm * sheet.u + 1 : 0;
}

std::optional<Rect> draw_bar_label(const Sheet& sheet, scene::Canvas& canvas, const Bar& bar, Rect room) {
  const float padding = views::kBarPaddingEm * sheet.u;
  const auto words = std::find_if(bar.labels.begin(), bar.labels.end(),
                                  [&](const std::string& one) { return words_room(sheet, one) <= room.w; });
  const bool has_words = words != bar.labels.end();
  const float beside_icon = has_words ? words_room(sheet, *words) : padding;
  const bool has_icon = bar.icon && icon_room(sheet, bar) + beside_icon <= room.w;
  if (!has_icon && !has_words) return std::nullopt;
  const float indent = has_icon ? icon_room(sheet, bar) : 0;
  const Rect covered = {room.x, room.center().y - sheet.small.px / 2, indent + beside_icon, sheet.small.px};
  if (bar.kind == BarKind::kWait) canvas.box(covered, 0, ink_of(Role::kBackground));
  if (bar.kind == BarKind::kFault) {
    const Rect plate = fault_rect(sheet, {room.x, room.y, covered.w, room.h});
    canvas.box(plate.inset(views::kHairlineEm * sheet.u), views::kBarRadiusEm * sheet.u, bar.fill);
  }
  if (has_icon) {
    const float px = std::max(views::kBarIconScale * sheet.small.px, text_px(sheet.look, views::TextSize::kLeast));
    views::draw_icon(canvas, *bar.icon, {room.x + padding + sheet.small.px / 2, room.center().y}, px, bar.ink);
  }
  if (has_words)
    canvas.text({room.x + indent + padding, room.y, beside_icon - padding, room.h}, *words, {sheet.small, bar.ink});
  return covered;
}

void draw_axis(const Sheet& sheet, scene::Canvas& canvas, const views::TimeScale& scale, Rect rect, TimeUs until_us) {
  const float u = sheet.u;
  const float tick = views::kTickEm * u;
  const scene::Stroke stroke = {ink_of(Role::kTextDim), views::kHairlineEm * u};
  canvas.line({scale.left(), rect.y}, {scale.right(), rect.y}, stroke);
  for (const float middle : scale.breaks()) {
    if (middle > scale.x_of(until_us)) break;
    canvas.box({middle - tick, rect.y - tick / 2, 2 * tick, tick}, 0, ink_of(Role::kBackground));
    for (const float x : {middle - tick, middle + tick})
      canvas.line({x - tick / 2, rect.y + tick}, {x + tick / 2, rect.y - tick}, {stroke.ink, views::kWireEm * u});
  }
  const float distance = views::kTickDistanceEm * u;
  const TimeUs step_us = scale.tick_step(distance);
  float free_x = rect.x;
  for (const TimeUs time_us : scale.ticks(distance)) {
    if (time_us > until_us) break;
    const float x = scale.x_of(time_us);
    canvas.line({x, rect.y - tick}, {x, rect.y}, stroke);
    const std::string words = tick_words(time_us, step_us, sheet.look.language);
    const float wide = sheet.width(words, sheet.small);
    const float left = std::max(rect.x, std::min(x - wide / 2, rect.right() - wide));
    if (left < free_x) continue;
    canvas.text({left, rect.y + tick / 2, wide, views::kTimeLabelsEm * u - tick / 2}, words, {sheet.small, stroke.ink});
    free_x = left + wide + views::kBarPaddingEm * u;
  }
}

float legend_width(const Sheet& sheet) {
  if (sheet.look.is_narrow()) return 0;
  return legend_entry_width(sheet, "picture.lane.reads") + views::kNamesGapEm * sheet.u +
         legend_entry_width(sheet, "picture.lane.writes");
}

void draw_legend(const Sheet& sheet, scene::Canvas& canvas, Rect rect, bool has_reads) {
  if (sheet.look.is_narrow()) return;
  const float u = sheet.u;
  const scene::Ink ink = ink_of(Role::kTextDim);
  const float half = sheet.small.px / 2;
  float right = rect.right();
  const auto draw_entry = [&](i18n::Key word, float direction, scene::LineStyle style) {
    const float left = right - legend_entry_width(sheet, word);
    const scene::Point middle = {left + views::kTimeArrowEm * u / 2, rect.center().y};
    canvas.line({middle.x, middle.y - direction * half}, {middle.x, middle.y + direction * half},
                {ink, views::kOutlineEm * u, style}, views::kTimeArrowEm * u);
    const float x = left + views::kLegendArrowEm * u;
    canvas.text({x, rect.y, right - x, rect.h}, sheet.say(word), {sheet.small, ink});
    right = left - views::kNamesGapEm * u;
  };
  draw_entry("picture.lane.writes", 1, scene::LineStyle::kSolid);
  if (has_reads) draw_entry("picture.lane.reads", -1, scene::LineStyle::kDotted);
}

}  // namespace lockstep::timeline
