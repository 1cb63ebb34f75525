#include "scene/views/time_scale.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "trace/time_math.h"

namespace lockstep::views {
namespace {

/// A gap that keeps more than this share of its width has no mark on the axis.
constexpr double kUnmarkedShare = 0.8;

/// The moments of a spread, and how far apart they must be.
class Spreader {
 public:
  Spreader(Spread wanted, float width) : wanted_(std::move(wanted)), times_{wanted_.from_us, wanted_.to_us} {
    constexpr float kClearanceShareMax = 0.6F;
    std::vector<Clearance>& clearances = wanted_.clearances;
    std::erase_if(clearances, [](const Clearance& one) { return one.to_us <= one.from_us; });
    std::sort(clearances.begin(), clearances.end(),
              [](const Clearance& one, const Clearance& other) { return one.to_us < other.to_us; });
    for (const Clearance& one : clearances) times_.insert(times_.end(), {one.from_us, one.to_us});
    std::sort(times_.begin(), times_.end());
    times_.erase(std::unique(times_.begin(), times_.end()), times_.end());
    const double needed = offsets(0).back();
    if (needed <= kClearanceShareMax * width) return;
    for (Clearance& one : clearances) one.width *= static_cast<float>(kClearanceShareMax * width / needed);
  }

  const std::vector<TimeUs>& times() const { return times_; }

  /// How much of the gap before this moment is drawn.
  double drawn_us(size_t index) const {
    const TimeUs gap_us = times_[index] - times_[index - 1];
    return static_cast<double>(wanted_.longest_gap_us > 0 ? std::min(gap_us, wanted_.longest_gap_us) : gap_us);
  }

  /// Of each moment, from the first.
  std::vector<double> offsets(double px_per_us) const {
    std::vector<double> found(times_.size());
    auto clearance = wanted_.clearances.begin();
    for (size_t index = 1; index < times_.size(); ++index) {
      found[index] = found[index - 1] + px_per_us * drawn_us(index);
      for (; clearance != wanted_.clearances.end() && clearance->to_us == times_[index]; ++clearance) {
        const auto from = std::lower_bound(times_.begin(), times_.end(), clearance->from_us) - times_.begin();
        found[index] = std::max(found[index], found[static_cast<size_t>(from)] + clearance->width);
      }
    }
    return found;
  }

  /// The largest scale at which the last moment is within the width.
  double px_per_us(double width) const {
    constexpr int kBisections = 16;
    double total_us = 1;
    for (size_t index = 1; index < times_.size(); ++index) total_us += drawn_us(index);
    double low = 0;
    double high = width / total_us;
    for (int round = 0; round < kBisections; ++round) {
      const double middle = (low + high) / 2;
      double& bound = offsets(middle).back() <= width ? low : high;
      bound = middle;
    }
    if (!wanted_.grows_in_steps || low == 0) return low;
    constexpr double kFirstSpanUs = 2.0 * kSecond;
    constexpr double kStepFactor = 1.5;
    const double steps = std::max(0.0, std::ceil(std::log(width / kFirstSpanUs / low) / std::log(kStepFactor)));
    return width / kFirstSpanUs / std::pow(kStepFactor, steps);
  }

 private:
  Spread wanted_;
  std::vector<TimeUs> times_;
};

}  // namespace

TimeScale TimeScale::even(TimeUs from_us, TimeUs to_us, float left, float width) {
  TimeScale scale;
  scale.knots_ = {{from_us, left}, {to_us, left + width}};
  scale.px_per_us_ = width / static_cast<double>(std::max<TimeUs>(1, to_us - from_us));
  scale.right_ = left + width;
  return scale;
}

TimeScale TimeScale::spread(Spread wanted, float left, float width) {
  const Spreader spreader(std::move(wanted), width);
  TimeScale scale;
  scale.px_per_us_ = spreader.px_per_us(width);
  scale.right_ = left + width;
  const std::vector<TimeUs>& times = spreader.times();
  const std::vector<double> offsets = spreader.offsets(scale.px_per_us_);
  scale.knots_ = {{times.front(), left}};
  for (size_t index = 1; index < times.size(); ++index) {
    const float x = left + static_cast<float>(offsets[index]);
    if (spreader.drawn_us(index) < kUnmarkedShare * static_cast<double>(times[index] - times[index - 1]))
      scale.breaks_.push_back((scale.knots_.back().x + x) / 2);
    scale.knots_.push_back({times[index], x});
  }
  return scale;
}

TimeScale TimeScale::scrubbed(const ScrubRange& range, float left, float width) {
  constexpr float kCondensedShare = 0.15F;
  // A condensed stretch grows at the usual scale until it has its share, so that nothing jumps when it begins.
  const auto width_of = [&](TimeUs span_us) {
    return width * std::min(kCondensedShare, static_cast<float>(span_us) / static_cast<float>(range.end_us));
  };
  const TimeUs after_us = range.end_us - range.to_us;
  TimeScale scale = even(range.from_us, range.to_us, left + width_of(range.from_us),
                         width - width_of(range.from_us) - width_of(after_us));
  const auto mark_if_shortened = [&](TimeUs span_us, float from_x) {
    if (width_of(span_us) < kUnmarkedShare * scale.px_per_us_ * static_cast<double>(span_us))
      scale.breaks_.push_back(from_x + width_of(span_us) / 2);
  };
  mark_if_shortened(range.from_us, left);
  mark_if_shortened(after_us, scale.right_);
  scale.right_ = left + width;
  if (range.from_us > 0) scale.knots_.insert(scale.knots_.begin(), {0, left});
  if (after_us > 0) scale.knots_.push_back({range.end_us, scale.right_});
  return scale;
}

ScrubRange scrub_range_at(TimeUs now_us, TimeUs end_us) {
  constexpr TimeUs kLeastPastUs = 5 * kSecond;
  constexpr TimeUs kPageUs = kSteadySpanUs - kLeastPastUs;
  if (end_us <= kSteadySpanUs) return {0, end_us, end_us};
  if (now_us <= kPageUs) return {0, kSteadySpanUs, end_us};
  if (end_us - now_us <= kPageUs) return {end_us - kSteadySpanUs, end_us, end_us};
  const TimeUs from_us = std::max<TimeUs>(0, now_us / kPageUs * kPageUs - kLeastPastUs);
  return {from_us, from_us + kSteadySpanUs, end_us};
}

float TimeScale::x_of(TimeUs time_us) const {
  const auto next =
      std::partition_point(knots_.begin(), knots_.end(), [&](const Knot& knot) { return knot.time_us <= time_us; });
  if (next == knots_.begin()) return next->x;
  const Knot& last = *std::prev(next);
  if (next == knots_.end()) return last.x;
  const auto passed = static_cast<float>(time_us - last.time_us);
  return last.x + (next->x - last.x) * passed / static_cast<float>(next->time_us - last.time_us);
}

TimeUs TimeScale::time_at(float x) const {
  const auto next = std::partition_point(knots_.begin(), knots_.end(), [&](const Knot& knot) { return knot.x <= x; });
  if (next == knots_.begin()) return next->time_us;
  const Knot& last = *std::prev(next);
  if (next == knots_.end()) return last.time_us;
  const double share = (x - last.x) / (next->x - last.x);
  return last.time_us + static_cast<TimeUs>(share * static_cast<double>(next->time_us - last.time_us));
}

float TimeScale::x_on(const TimeScale& other, float x) const {
  if (x < left() || x >= right_) return x;
  const Knot& end = knots_.back();
  if (x <= end.x) return other.x_of(time_at(x));
  return std::lerp(other.x_of(end.time_us), right_, (x - end.x) / (right_ - end.x));
}

TimeUs TimeScale::tick_step(float least_width) const {
  const double wanted_us = px_per_us_ > 0 ? least_width / px_per_us_ : static_cast<double>(trace::kTimeHorizon);
  for (TimeUs power = 1;; power *= 10) {
    for (const TimeUs factor : {1, 2, 5}) {
      if (power * factor >= trace::within_horizon(wanted_us)) return power * factor;
    }
  }
}

std::vector<TimeUs> TimeScale::ticks(float least_width) const {
  constexpr float kTolerance = 0.9F;  // for rounding, at which an even scale would lose ticks
  const TimeUs step_us = tick_step(least_width);
  const TimeUs end_us = knots_.back().time_us;
  std::vector<TimeUs> times;
  for (TimeUs from_us = knots_.front().time_us;;) {
    const TimeUs missing_us = (step_us - from_us % step_us) % step_us;
    if (missing_us > end_us - from_us) return times;
    times.push_back(from_us + missing_us);
    const float next_x = x_of(times.back()) + kTolerance * least_width;
    if (next_x > knots_.back().x) return times;
    from_us = std::max(times.back() + 1, time_at(next_x));
  }
}

}  // namespace lockstep::views
