// What one would monitor, as small plots over the run's time, one below the other: each with its name, its values at the
// scrubber, and marks where somebody interfered or a session expired. Those that move now stand out.
//
// Costs, for a run of any length: looking up what is in view for each column of pixels (curves_of, kept as long as neither
// run nor view change), then a few shapes a plot.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scene/scene.h"
#include "scene/text_measure.h"
#include "scene/views/time_scale.h"
#include "trace/metrics/metrics.h"

namespace lockstep::scene {

/// Metrics with one unit that are read together.
struct PlotRow {
  std::string_view id;
  trace::Wording name;  ///< says what the values are, in their order
  trace::Metric first = trace::Metric::kWaiting;
  size_t count = 1;  ///< how many, from `first` on
};
std::span<const PlotRow> plot_rows();

struct PlotsInput {
  const trace::Metrics& metrics;
  const trace::Trace& run;  ///< for the clients' hues
  const TextMeasure& measure;
  float width = 400;
  float font_px = 14;
  trace::Language language = trace::Language::kZh;
  TimeUs from_us = 0;  ///< the visible range; requires from_us < to_us
  TimeUs to_us = kSecond;
  TimeUs at_us = 0;                    ///< the scrubber
  int64_t position = trace::kNoEvent;  ///< the event at the scrubber
  bool hides_future = false;           ///< somebody is asked what will come
};

/// The lines of one plot, between 0 (the bottom) and 1, at x in pixels from the plot's left edge.
struct Curve {
  std::vector<Point> points;
};
struct Stretch {
  float from = 0;
  float to = 0;
  int64_t client = trace::kNothing;  ///< as Metrics::client() takes it
};
struct PlotCurves {
  const PlotRow* row = nullptr;
  std::vector<size_t> series;      ///< indices in Metrics::series()
  std::vector<Curve> curves;       ///< of each series; none of a plot that shows clients
  std::vector<Stretch> stretches;  ///< of a plot that shows clients
  bool moves = false;              ///< at some time of the run; else its name and value will do
};

/// Whatever in the picture does not depend on the scrubber; good as long as the metrics and the range stay the same.
std::vector<PlotCurves> curves_of(const PlotsInput& input);

/// Regions: "plot/waiting" and so on, each as wide as the picture; the axis of all is time_axis(input).
Scene compose_plots(const PlotsInput& input, const std::vector<PlotCurves>& curves);
views::TimeScale time_axis(const PlotsInput& input);

}  // namespace lockstep::scene
