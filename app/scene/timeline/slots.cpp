// Gives each lane of a timeline its slot, and says what room its marks need on the axis.
#include <algorithm>
#include <string>

#include "scene/timeline/chart.h"
#include "scene/timeline/signs.h"

namespace lockstep::timeline {
namespace {

using views::Sheet;

std::string lane_slot(size_t lane) { return "lane/" + std::to_string(lane); }

/// The rows from top to bottom. The gaps between the lanes take the height that the bars leave.
flex::Node rows_tree(const Sheet& sheet, const Chart& chart) {
  const float u = sheet.u;
  const bool is_full = chart.form == Form::kFull;
  flex::Extent bar = flex::fixed(views::kBarEm * u);
  flex::Extent gap = {views::kLaneGapEm * u, 0, 1, views::kWidestLaneGapEm * u};
  if (is_full) {
    bar = {views::kBarEm * u, sheet.down(views::kFullBarEm), 1, views::kThickestBarEm * u};
    gap = {sheet.down(views::kFullLaneGapEm), 0, 2, views::kWidestFullLaneGapEm * u};
  }
  const bool has_flags = chart.zoom != nullptr && !chart.zoom->flags.empty();
  flex::Node rows = {.children = {{.id = "flags", .height = flex::fixed(has_flags ? views::kBarEm * u : 0)},
                                  {.id = "labels", .height = flex::fixed(views::kTimeLabelsEm * u)}}};
  for (size_t lane = 0; lane < chart.lanes.size(); ++lane) {
    rows.children.push_back({.height = lane == 0 ? flex::fixed(gap.least) : gap});
    rows.children.push_back({.id = lane_slot(lane), .height = bar});
  }
  rows.children.push_back({.height = flex::fixed((is_full ? views::kFullAxisGapEm : views::kAxisGapEm) * u)});
  rows.children.push_back(
      {.id = "axis", .height = flex::fixed((chart.zoom == nullptr ? views::kTimeLabelsEm : kZoomableAxisEm) * u)});
  return rows;
}

/// The end of the bar, or the start of the first fault that lies on it.
TimeUs uncovered_until(const Lane& lane, const Bar& bar) {
  const auto fault = std::find_if(lane.bars.begin(), lane.bars.end(), [&](const Bar& one) {
    return one.kind == BarKind::kFault && one.from_us > bar.from_us;
  });
  return fault == lane.bars.end() ? bar.to_us : std::min(bar.to_us, fault->from_us);
}

}  // namespace

scene::Rect Slots::span(size_t lane, TimeUs from_us, TimeUs to_us, bool is_open) const {
  const float x = scale.x_of(from_us);
  return {x, lanes[lane].y, scale.x_of(to_us) - x + (is_open ? tail : 0), lanes[lane].h};
}

flex::Extent height_for(const Sheet& sheet, const Chart& chart) {
  const float least = flex::least_size(rows_tree(sheet, chart)).h;
  if (chart.form == Form::kFull) return {least, 0, 1};
  if (sheet.shown.scrub) return flex::fixed(least);
  const float wider = static_cast<float>(chart.lanes.size() - 1) * (views::kUsualLaneGapEm - views::kLaneGapEm);
  return {least, least + wider * sheet.u};
}

float names_width(const Sheet& sheet, const Chart& chart) {
  float width = chart.find(LaneKind::kValue) ? legend_width(sheet) : 0;
  for (const Lane& lane : chart.lanes) width = std::max(width, sheet.width(lane.name, sheet.small));
  return width;
}

Slots slots_in(const Sheet& sheet, const Chart& chart, scene::Rect area, float names_width) {
  const float indent = std::min(area.w / 2, names_width + views::kNamesGapEm * sheet.u);
  const flex::Solution solved =
      flex::solve(rows_tree(sheet, chart), {area.x + indent, area.y, area.w - indent, area.h});
  Slots slots = {area, solved.at("flags"), solved.at("labels"), {}, solved.at("axis")};
  for (size_t lane = 0; lane < chart.lanes.size(); ++lane) slots.lanes.push_back(solved.at(lane_slot(lane)));
  slots.has_labels_above_lanes = chart.form == Form::kFull && sheet.densities.height != views::Density::kFolded;
  slots.axis.w = std::max(1.0F, slots.axis.w - views::kAfterNowEm * sheet.u);
  return slots;
}

std::vector<views::Clearance> clearances_of(const Sheet& sheet, const Chart& chart, float width) {
  const float apart = views::kMarkDistanceEm * sheet.u;
  std::vector<TimeUs> landmarks;
  std::vector<views::Clearance> labels;
  for (const trace::HistoryMark& mark : chart.marks) {
    const bool is_access =
        mark.kind != trace::HistoryMark::Kind::kNotice && mark.kind != trace::HistoryMark::Kind::kExpiry;
    if (is_access) landmarks.push_back(mark.time_us);
  }
  for (const Lane& lane : chart.lanes) {
    for (const Bar& bar : lane.bars) {
      if (bar.is_landmark) landmarks.push_back(bar.from_us);
      if (bar.kind == BarKind::kFault && !bar.is_open) landmarks.push_back(bar.to_us);
      // Every bar bounds the gaps that may be shortened.
      const TimeUs to_us = uncovered_until(lane, bar);
      labels.push_back({bar.from_us, to_us, bar.is_open && to_us == bar.to_us ? 0 : least_bar_width(sheet, bar)});
    }
  }
  std::sort(landmarks.begin(), landmarks.end());
  // So many marks are a texture, and their durations matter more than their order.
  constexpr float kCrowdedShare = 0.45F;
  const bool is_crowded = static_cast<float>(landmarks.size()) * apart > kCrowdedShare * width;
  for (views::Clearance& label : labels) label.width = is_crowded ? 0 : label.width;
  for (size_t index = 1; index < landmarks.size(); ++index)
    labels.push_back({landmarks[index - 1], landmarks[index], is_crowded ? 0 : apart});
  return labels;
}

}  // namespace lockstep::timeline
