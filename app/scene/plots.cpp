#include "scene/plots.h"

#include <algorithm>
#include <cmath>

#include "i18n/messages.h"
#include "scene/canvas.h"
#include "scene/views/sheet.h"

namespace lockstep::scene {
namespace {

using trace::Metric;
using trace::Sample;
using trace::Series;
using trace::Unit;

// In font sizes.
constexpr float kName = 1.45f;
constexpr float kPlot = 1.5f;
constexpr float kGap = 0.5f;

/// A metric that has moved within this part of the picture, before the scrubber, moves now.
constexpr TimeUs kNowShare = 20;

// ---- Curves ------------------------------------------------------------------------------------

/// The first sample after this time.
std::vector<Sample>::const_iterator after(const Series& series, TimeUs time_us) {
  return std::upper_bound(series.samples.begin(), series.samples.end(), time_us,
                          [](TimeUs time, const Sample& sample) { return time < sample.time_us; });
}

TimeUs last_us(const PlotsInput& input) {
  return input.hides_future ? std::min(input.at_us, input.to_us) : input.to_us;
}

int64_t largest_in_view(const PlotsInput& input, const std::vector<size_t>& all) {
  int64_t largest = 1;
  for (const size_t i : all) {
    const Series& series = input.metrics.series()[i];
    auto sample = after(series, input.from_us);
    if (sample != series.samples.begin()) --sample;
    for (const auto end = after(series, last_us(input)); sample != end; ++sample)
      largest = std::max(largest, sample->value);
  }
  return largest;
}

/// Steps from value to value. Of several changes in one column of pixels the extremes are drawn, and the last.
Curve curve_of(const PlotsInput& input, const Series& series, int64_t largest) {
  const views::TimeScale axis = time_axis(input);
  Curve curve;
  const auto put = [&](float x, int64_t value) {
    const Point point = {x, static_cast<float>(std::max<int64_t>(value, 0)) / static_cast<float>(largest)};
    if (curve.points.empty() || !(curve.points.back() == point)) curve.points.push_back(point);
  };
  auto sample = after(series, input.from_us);
  int64_t value = sample == series.samples.begin() ? trace::kNothing : std::prev(sample)->value;
  if (value != trace::kNothing) put(0, value);
  const auto end = after(series, last_us(input));
  while (sample != end) {
    const float x = std::floor(axis.x_of(sample->time_us));
    if (value != trace::kNothing) put(x, value);
    int64_t low = sample->value;
    int64_t high = low;
    for (; sample != end && axis.x_of(sample->time_us) < x + 1; ++sample) {
      value = sample->value;
      low = std::min(low, value);
      high = std::max(high, value);
    }
    if (value == trace::kNothing) continue;
    if (low != value && low != trace::kNothing) put(x, low);
    if (high != value) put(x, high);
    put(x, value);
  }
  if (value != trace::kNothing) put(axis.x_of(last_us(input)), value);
  return curve;
}

/// Who led from when to when; what is shorter than a pixel is left out.
std::vector<Stretch> stretches_of(const PlotsInput& input, const Series& series) {
  const views::TimeScale axis = time_axis(input);
  std::vector<Stretch> stretches;
  const auto end = after(series, last_us(input));
  for (auto sample = std::prev(std::max(after(series, input.from_us), series.samples.begin() + 1)); sample != end;
       ++sample) {
    const float to = std::next(sample) == end ? axis.x_of(last_us(input)) : axis.x_of(std::next(sample)->time_us);
    const Stretch stretch = {axis.x_of(std::max(sample->time_us, input.from_us)), to,
                             sample->value};
    if (sample->value != trace::kNothing && stretch.to - stretch.from >= 1) stretches.push_back(stretch);
  }
  return stretches;
}

std::vector<PlotCurves> plots_of(const trace::Metrics& metrics) {
  std::vector<PlotCurves> plots;
  for (const PlotRow& row : plot_rows()) {
    plots.push_back({.row = &row});
    for (size_t i = 0; i < row.count; ++i) plots.back().series.push_back(static_cast<size_t>(row.first) + i);
    if (row.first != Metric::kWaiting) continue;
    for (size_t i = trace::metric_rows().size(); i < metrics.series().size(); ++i)
      plots.push_back({.row = &row, .series = {i}});
  }
  return plots;
}

bool ever_moves(const PlotsInput& input, const std::vector<size_t>& all) {
  return std::any_of(all.begin(), all.end(), [&](size_t i) {
    const std::vector<Sample>& samples = input.metrics.series()[i].samples;
    return samples.size() > 1 && (!input.hides_future || samples[1].time_us <= input.at_us);
  });
}

// ---- What stands beside them -------------------------------------------------------------------

/// With three digits where that is enough: "0.08", "7.85", "12.3", "120".
std::string seconds_text(TimeUs time_us) {
  const int digits = time_us < 10 * kSecond ? 2 : time_us < 100 * kSecond ? 1 : 0;
  TimeUs unit = kSecond;
  for (int i = 0; i < digits; ++i) unit /= 10;
  const TimeUs rounded = time_us / unit + (time_us % unit >= unit / 2 ? 1 : 0);
  if (digits == 0) return std::to_string(rounded);
  const TimeUs whole = kSecond / unit;
  std::string part = std::to_string(rounded % whole);
  part.insert(0, static_cast<size_t>(digits) - part.size(), '0');
  return std::to_string(rounded / whole) + "." + part;
}

std::string one_value(const PlotsInput& input, Unit unit, int64_t value) {
  if (unit == Unit::kCount) return std::to_string(value);
  if (unit == Unit::kPercent) return std::to_string(value) + " %";
  if (value == trace::kNothing) return "–";
  if (unit == Unit::kTime) return seconds_text(value);
  return unit == Unit::kClient ? input.metrics.client(value) : trace::token_text(value);
}

/// At the scrubber, with the unit.
std::string values_text(const PlotsInput& input, const PlotCurves& plot) {
  const Unit unit = row_of(plot.row->first).unit;
  std::string text;
  bool some = false;
  for (const size_t i : plot.series) {
    const int64_t value = input.metrics.series()[i].value_at(input.position);
    some = some || value != trace::kNothing;
    text += (text.empty() ? "" : " / ") + one_value(input, unit, value);
  }
  if (!some) return "–";
  return unit == Unit::kTime ? text + " s" : text;
}

/// Where it queues, if that is not the only place; then what each value tells.
std::string tooltip_of(const PlotsInput& input, const PlotCurves& plot) {
  std::string text = input.metrics.series()[plot.series.front()].path;
  for (size_t i = 0; i < plot.row->count; ++i) {
    const trace::MetricRow& row = trace::metric_rows()[static_cast<size_t>(plot.row->first) + i];
    if (!text.empty()) text += "\n";
    if (plot.row->count > 1)
      text += std::string(row.name.in(input.language)) + i18n::tr(input.language, "common.colon");
    text += row.tells.in(input.language);
  }
  return text;
}

bool moves_now(const PlotsInput& input, const PlotCurves& plot) {
  const TimeUs since = input.at_us - (input.to_us - input.from_us) / kNowShare;
  return std::any_of(plot.series.begin(), plot.series.end(), [&](size_t i) {
    const std::vector<Sample>& samples = input.metrics.series()[i].samples;
    const auto next = std::upper_bound(samples.begin(), samples.end(), input.position,
                                       [](int64_t event, const Sample& sample) { return event < sample.event; });
    return next != samples.begin() && std::prev(next)->event != trace::kNoEvent && std::prev(next)->time_us >= since;
  });
}

// ---- Drawing -----------------------------------------------------------------------------------

/// The plots' fonts, and the unit of their distances.
struct Sizes {
  explicit Sizes(float px)
      : u(px), small{Font::kSans, kSmallScale * px}, small_bold{Font::kBold, kSmallScale * px} {}

  static constexpr float kSmallScale = 0.86F;
  float u;
  FontSize small;
  FontSize small_bold;
};

Ink ink(Role role, float opacity = 1) { return {.role = role, .opacity = opacity}; }

struct Frame {
  const PlotsInput& input;
  Sizes s;
  views::TimeScale axis;
};

void draw_leaders(Canvas& canvas, const Frame& frame, const PlotCurves& plot, const Rect& area) {
  for (const Stretch& stretch : plot.stretches) {
    const std::string client = frame.input.metrics.client(stretch.client);
    const int32_t number = views::Sheet::identity_of(frame.input.run, client);
    const Rect bar = {area.x + stretch.from, area.y + 0.2f * area.h, stretch.to - stretch.from, 0.7f * area.h};
    canvas.box(bar, 0, {.role = Role::kIdentityWash, .identity = number});
    canvas.box({bar.x, bar.bottom() - 0.14f * frame.s.u, bar.w, 0.14f * frame.s.u}, 0,
               {.role = Role::kIdentity, .identity = number});
    if (canvas.width(client, frame.s.small) + 4 <= bar.w)
      canvas.text(bar, client, {.size = frame.s.small, .align = Align::kCenter});
  }
}

void draw_curves(Canvas& canvas, const Frame& frame, const PlotCurves& plot, const Rect& area, bool moves) {
  for (size_t i = plot.curves.size(); i-- > 0;) {  // the first one above the others
    std::vector<Point> points;
    for (const Point& point : plot.curves[i].points)
      points.push_back({area.x + point.x, area.bottom() - 1 - point.y * 0.88f * area.h});
    const Role role = i > 0 ? Role::kTextDim : moves ? Role::kAccent : Role::kText;
    const Stroke stroke = {ink(role, i > 0 ? 0.8f : 1.0f), 0.1f * frame.s.u,
                           i == 1   ? LineStyle::kDashed
                           : i == 2 ? LineStyle::kDotted
                                    : LineStyle::kSolid};
    if (points.size() > 1) canvas.path(std::move(points), stroke, 0);
  }
}

/// One for each column of pixels.
void draw_disturbances(Canvas& canvas, const Frame& frame, const Rect& area) {
  const auto& all = frame.input.metrics.disturbances();
  float last = -1;
  auto next = std::lower_bound(all.begin(), all.end(), frame.input.from_us,
                               [](const trace::Disturbance& one, TimeUs time) { return one.time_us < time; });
  for (; next != all.end() && next->time_us <= last_us(frame.input); ++next) {
    const float x = std::floor(frame.axis.x_of(next->time_us)) + 0.5f;
    if (x == last) continue;
    last = x;
    const bool expired = next->kind == trace::EventKind::kSessionExpired;
    canvas.line({x, area.y}, {x, area.bottom()},
                {ink(expired ? Role::kDanger : Role::kWarn, 0.8f), 1, LineStyle::kDotted});
  }
}

void draw_head(Canvas& canvas, const Frame& frame, const PlotCurves& plot, const Rect& head, bool moves) {
  const Sizes& s = frame.s;
  const PlotsInput& input = frame.input;
  const std::string values = values_text(input, plot);
  const float wide = std::min(canvas.width(values, s.small_bold) + 1, head.w);
  const Role strong = moves ? Role::kAccent : plot.moves ? Role::kText : Role::kTextDim;
  canvas.text({head.right() - wide, head.y, wide, head.h}, values,
              {.size = plot.moves ? s.small_bold : s.small, .ink = ink(strong), .align = Align::kRight});
  std::string name(plot.row->name.in(input.language));
  if (plot.row->first == Metric::kWaiting) name += "  " + input.metrics.series()[plot.series.front()].path;
  canvas.text({head.x, head.y, head.w - wide - 0.6f * s.u, head.h}, name,
              {.size = s.small, .ink = ink(moves ? Role::kText : Role::kTextDim)});
}

void draw_area(Canvas& canvas, const Frame& frame, const PlotCurves& plot, const Rect& area, bool moves) {
  const PlotsInput& input = frame.input;
  canvas.line({area.x, area.bottom()}, {area.right(), area.bottom()}, {ink(Role::kLine), 1});
  draw_disturbances(canvas, frame, area);
  draw_leaders(canvas, frame, plot, area);
  draw_curves(canvas, frame, plot, area, moves);
  const float x = std::clamp(frame.axis.x_of(input.at_us), area.x, area.right());
  canvas.box({x, area.y, area.right() - x, area.h}, 0, ink(Role::kPanel, input.hides_future ? 1.0f : 0.6f));
  if (input.at_us >= input.from_us && input.at_us <= input.to_us)
    canvas.line({x, area.y}, {x, area.bottom()}, {ink(Role::kAccent), 0.12f * frame.s.u});
}

/// Returns where the next one begins.
float draw_plot(Canvas& canvas, const Frame& frame, const PlotCurves& plot, float y) {
  const float u = frame.s.u;
  const PlotsInput& input = frame.input;
  const bool moves = moves_now(input, plot);
  const float high = (plot.moves ? kName + kPlot : kName) * u;
  std::string id = "plot/" + std::string(plot.row->id);
  if (plot.series.front() >= trace::metric_rows().size()) id += input.metrics.series()[plot.series.front()].path;
  canvas.open(id, {0, y, input.width, high}, tooltip_of(input, plot));
  draw_head(canvas, frame, plot, {0, y, input.width, kName * u}, moves);
  const Rect area = {frame.axis.left(), y + kName * u, frame.axis.right() - frame.axis.left(), kPlot * u};
  if (plot.moves) draw_area(canvas, frame, plot, area, moves);
  canvas.close();
  return y + high + (plot.moves ? kGap : 0.5f * kGap) * u;
}

}  // namespace

std::span<const PlotRow> plot_rows() {
  static const PlotRow rows[] = {
      {"waiting", trace::wording("plot.waiting"), Metric::kWaiting},
      {"waits", trace::wording("plot.waits"), Metric::kWaitP50, 3},
      {"holds", trace::wording("plot.holds"), Metric::kHoldP50, 3},
      {"time_outs", trace::wording("plot.time_outs"), Metric::kTimeOuts},
      {"time_out_share", trace::wording("plot.time_out_share"), Metric::kTimeOutShare},
      {"disconnected", trace::wording("plot.disconnected"), Metric::kDisconnected},
      {"expired", trace::wording("plot.expired"), Metric::kSessionsExpired, 2},
      {"nodes", trace::wording("plot.nodes"), Metric::kNodesCreated, 2},
      {"losses", trace::wording("plot.losses"), Metric::kConnectionLosses},
      {"watches", trace::wording("plot.watches"), Metric::kWatchesFired, 2},
      {"leader", trace::wording("plot.leader"), Metric::kLeader},
      {"token", trace::wording("plot.token"), Metric::kToken},
      {"leader_changes", trace::wording("plot.leader_changes"), Metric::kLeaderChanges},
      {"cancelling", trace::wording("plot.cancelling"), Metric::kCancelLongest},
      {"old_jobs", trace::wording("plot.old_jobs"), Metric::kOldJobs},
      {"stale", trace::wording("plot.stale"), Metric::kStaleRefused, 2},
      {"repeats", trace::wording("plot.repeats"), Metric::kRepeatsKnown, 2},
      {"by_hand", trace::wording("plot.by_hand"), Metric::kByHand},
  };
  return rows;
}

views::TimeScale time_axis(const PlotsInput& input) {
  return views::TimeScale::even(input.from_us, input.to_us, 0, input.width - 1);
}

std::vector<PlotCurves> curves_of(const PlotsInput& input) {
  std::vector<PlotCurves> plots = plots_of(input.metrics);
  for (PlotCurves& plot : plots) {
    plot.moves = ever_moves(input, plot.series);
    if (plot.row->first == Metric::kLeader) {
      plot.stretches = stretches_of(input, input.metrics.of(Metric::kLeader));
      continue;
    }
    const int64_t largest = largest_in_view(input, plot.series);
    for (const size_t i : plot.series) plot.curves.push_back(curve_of(input, input.metrics.series()[i], largest));
  }
  return plots;
}

Scene compose_plots(const PlotsInput& input, const std::vector<PlotCurves>& curves) {
  const Frame frame = {input, Sizes(input.font_px), time_axis(input)};
  Canvas canvas({input.width, 0}, input.measure);
  float y = 0;
  for (const PlotCurves& plot : curves) y = draw_plot(canvas, frame, plot, y);
  canvas.resize({input.width, y});
  return canvas.take();
}

}  // namespace lockstep::scene
