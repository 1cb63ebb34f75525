// The small drawings of a timeline: a bar with its label, the axis and the legend.
#pragma once

#include <optional>

#include "scene/timeline/chart.h"

namespace lockstep::timeline {

void draw_bar(const views::Sheet& sheet, scene::Canvas& canvas, const Bar& bar, scene::Rect rect);
/// The bar's icon and the first of its labels that fits, at the start of `room`. Returns what they cover; nullopt if
/// nothing fits.
std::optional<scene::Rect> draw_bar_label(const views::Sheet& sheet, scene::Canvas& canvas, const Bar& bar,
                                          scene::Rect room);
/// The width of a bar in which these words fit.
float words_room(const views::Sheet& sheet, const std::string& words);
/// In which what must be seen of it fits.
float least_bar_width(const views::Sheet& sheet, const Bar& bar);

/// A line along the top of `rect`, with the times up to `until_us` below it.
void draw_axis(const views::Sheet& sheet, scene::Canvas& canvas, const views::TimeScale& scale, scene::Rect rect,
               TimeUs until_us);

/// Says which arrows are reads and which are writes. A narrow picture has none.
void draw_legend(const views::Sheet& sheet, scene::Canvas& canvas, scene::Rect rect, bool has_reads);
float legend_width(const views::Sheet& sheet);

}  // namespace lockstep::timeline
