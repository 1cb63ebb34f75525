#include "scene/timeline/timeline_cuts.h"

#include <algorithm>
#include <cmath>

#include "i18n/messages.h"
#include "scene/stage/stage_bands.h"

namespace lockstep::scene {
namespace {

/// Adjacent rows that a cut covers.
struct CutStrip {
  size_t first = 0;
  size_t last = 0;
  float top = 0;
  float bottom = 0;
};

std::vector<CutStrip> strips_of(const Plot& plot, const NetworkCut& cut) {
  std::vector<CutStrip> strips;
  if (plot.input.left_out.layers.contains(Layer::kInterventions)) return strips;
  for (size_t i = 0; i < plot.rows.rows.size(); ++i) {
    const TimelineRow& row = plot.rows.rows[i];
    const auto lanes = std::lower_bound(cut.lanes.begin(), cut.lanes.end(), row.lane + row.count) -
                       std::lower_bound(cut.lanes.begin(), cut.lanes.end(), row.lane);
    if (row.blank || row.left_out || lanes < row.count) continue;
    if (strips.empty() || strips.back().last + 1 < i) strips.push_back({.first = i, .top = row.y - row.h / 2});
    strips.back().last = i;
    strips.back().bottom = std::min(row.y + row.h / 2, plot.rows.plot.bottom());
  }
  return strips;
}

std::string cut_description(const Plot& plot, const NetworkCut& cut) {
  constexpr size_t kNamesMax = 5;
  const trace::Language language = plot.input.language;
  const std::vector<std::string>& lanes = plot.input.index.lanes();
  if (!cut.partition) {
    const auto [from, to] = cut.links.back();
    return i18n::tr(language, cut.links.size() > 1 ? "scene.cut_between" : "scene.cut_one_way", lanes[from], lanes[to]);
  }
  std::string names;
  for (size_t i = 0; i < cut.lanes.size() && i <= kNamesMax; ++i) {
    if (i > 0) names += i18n::message(language, "common.list_separator");
    names += i < kNamesMax ? lanes[cut.lanes[i]] : "…";
  }
  return i18n::tr(language, "scene.partition_of", names);
}

/// Prefers a place inside the band. A band that is too short gets a label that reaches beyond its end.
std::optional<CutLabel> place_cut_label(const Canvas& canvas, const Plot& plot, const NetworkCut& cut, float left,
                                        float right, LabelRoom& room) {
  const Sizes& s = plot.rows.sizes;
  const Rect& area = plot.rows.plot;
  const std::string full = cut_description(plot, cut);
  const std::string_view brief =
      i18n::message(plot.input.language, cut.partition ? "scene.partition" : "scene.network_cut");
  // While a prediction is open, the choice of text must not reveal when the cut ends.
  const float inside = (plot.input.hides_future ? area.right() : right) - left - 2.4F * s.u;
  const std::string_view text = canvas.first_fitting({full, brief}, s.small_bold, inside);
  const float width = canvas.width(text, s.small_bold) + s.u;
  if (width > area.w) return std::nullopt;
  std::vector<CutStrip> strips = strips_of(plot, cut);
  std::reverse(strips.begin(), strips.end());  // The lower lanes are servers and waiters, which have fewer bars.
  for (const float offset : {0.7F, 2.0F, 5.0F, 10.0F}) {
    if (offset > 1 && left + offset * s.u > right) break;
    const float x = std::min(left + offset * s.u, area.right() - width);
    for (const CutStrip& strip : strips) {
      for (size_t i = strip.last + 1; i-- > strip.first;) {
        const TimelineRow& row = plot.rows.rows[i];
        const Rect rect = {x, row.y - s.small_h / 2, width, s.small_h};
        if (!covers_mark(plot, row.lane, rect) && room.take(i, true, rect)) return CutLabel{rect, std::string(text)};
      }
    }
  }
  return std::nullopt;
}

}  // namespace

std::vector<CutLabel> draw_cut_bands(Canvas& canvas, const Plot& plot, LabelRoom& room) {
  constexpr int kLabelsMax = 24;
  const TimelineInput& input = plot.input;
  const std::vector<NetworkCut>& cuts = input.index.cuts();
  const float u = plot.rows.sizes.u;
  std::vector<CutLabel> labels;
  int labels_tried = 0;
  float drawn_at = -1;
  for (size_t i = input.index.first_cut(input.from_us); i < cuts.size() && cuts[i].from_us <= input.to_us; ++i) {
    const NetworkCut& cut = cuts[i];
    const bool future = cut.from_us > input.at_us;
    if (future && input.hides_future) break;
    const TimeUs end_us = cut.to_us >= 0 ? cut.to_us : std::max(input.index.end_us(), input.at_us);
    if (end_us < input.from_us) continue;
    const float end = plot.axis.x_of(std::min(end_us, input.to_us));
    const float left = std::min(plot.axis.x_of(std::max(cut.from_us, input.from_us)), plot.axis.right - 1);
    if (end < drawn_at + 1) continue;  // Cuts within one pixel are drawn once.
    drawn_at = left;
    const float right = std::max(end, left + 1);
    for (const CutStrip& strip : strips_of(plot, cut)) {
      const Rect rect = {left, strip.top, right - left, strip.bottom - strip.top};
      canvas.open_floating("cut/" + std::to_string(i) + "/" + plot.rows.rows[strip.first].name, rect,
                           cut_description(plot, cut));
      canvas.box(rect, 0, ink(Role::kWarn, 0.13F), {ink(Role::kWarn, 0.8F), 0.08F * u});
      canvas.close();
    }
    if (++labels_tried > kLabelsMax) continue;
    if (std::optional<CutLabel> label = place_cut_label(canvas, plot, cut, left, right, room)) {
      label->opacity = future ? 0.45F : 1.0F;
      labels.push_back(std::move(*label));
    }
  }
  return labels;
}

void draw_cut_labels(Canvas& canvas, const Plot& plot, const std::vector<CutLabel>& labels) {
  const Sizes& s = plot.rows.sizes;
  for (const CutLabel& label : labels) {
    const Ink color = ink(Role::kWarn, label.opacity);
    canvas.box(label.rect, 0.3F * s.u, ink(Role::kBackground), {color, 0.07F * s.u});
    canvas.text({label.rect.x + 0.5F * s.u, label.rect.y, label.rect.w - s.u, label.rect.h}, label.text,
                {.size = s.small_bold, .ink = color});
  }
}

std::optional<float> cut_edge(const Plot& plot, const NetworkCut& cut, float from_y, float to_y) {
  std::optional<float> nearest;
  for (const CutStrip& strip : strips_of(plot, cut)) {
    for (const float y : {strip.top, strip.bottom}) {
      const bool on_the_way = std::min(from_y, to_y) < y && y < std::max(from_y, to_y);
      if (on_the_way && (!nearest || std::abs(y - from_y) < std::abs(*nearest - from_y))) nearest = y;
    }
  }
  return nearest;
}

}  // namespace lockstep::scene
