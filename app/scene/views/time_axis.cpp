#include "scene/views/time_axis.h"

#include <algorithm>

namespace lockstep::views {
namespace {

constexpr TimeUs kLongestGapUs = 1500 * kMillisecond;

}  // namespace

TimeScale TimeScale::even(TimeUs from_us, TimeUs to_us, float left, float width) {
  TimeScale scale;
  scale.marks_ = {{from_us, left}, {to_us, left + width}};
  return scale;
}

TimeScale TimeScale::condensed(std::vector<TimeUs> times, float left, float width) {
  constexpr TimeUs kLeastTotalUs = 2 * kSecond;  // A run that has only just begun does not fill the width.
  std::sort(times.begin(), times.end());
  times.erase(std::unique(times.begin(), times.end()), times.end());
  TimeScale scale;
  scale.is_even_ = false;
  float total = 0;
  for (const TimeUs time_us : times) {
    const TimeUs gap_us = scale.marks_.empty() ? 0 : time_us - scale.marks_.back().time_us;
    total += static_cast<float>(std::min(gap_us, kLongestGapUs));
    scale.marks_.push_back({time_us, total});
  }
  for (Mark& mark : scale.marks_) mark.x = left + width * mark.x / std::max(total, static_cast<float>(kLeastTotalUs));
  return scale;
}

float TimeScale::x_of(TimeUs time_us) const {
  const auto next =
      std::partition_point(marks_.begin(), marks_.end(), [&](const Mark& mark) { return mark.time_us <= time_us; });
  if (next == marks_.begin()) return next->x;
  const Mark& last = *std::prev(next);
  if (next == marks_.end()) return last.x;
  const auto passed = static_cast<float>(time_us - last.time_us);
  return last.x + (next->x - last.x) * passed / static_cast<float>(next->time_us - last.time_us);
}

std::vector<TimeUs> TimeScale::ticks(float least_distance) const {
  constexpr int64_t kIntervalsMax = 5;
  constexpr TimeUs kPrecisionUs = 100 * kMillisecond;
  std::vector<TimeUs> times;
  if (!is_even_) {
    for (auto mark = marks_.rbegin(); mark != marks_.rend(); ++mark) {
      const bool is_apart = times.empty() || (x_of(times.back()) - mark->x >= least_distance &&
                                              times.back() - mark->time_us >= kPrecisionUs);
      const bool crowds_start = mark->x > marks_.front().x && mark->x - marks_.front().x < least_distance;
      if (is_apart && !crowds_start) times.push_back(mark->time_us);
    }
    return times;
  }
  const TimeUs from_us = marks_.front().time_us;
  const TimeUs to_us = marks_.back().time_us;
  TimeUs step_us = kSecond;
  for (int turn = 0; (to_us - from_us) / step_us > kIntervalsMax; ++turn)
    step_us = turn % 3 == 1 ? step_us * 5 / 2 : step_us * 2;
  for (TimeUs time_us = (from_us + step_us - 1) / step_us * step_us; time_us <= to_us; time_us += step_us)
    times.push_back(time_us);
  return times;
}

void TimeScale::draw_axis(const Sheet& sheet, scene::Canvas& canvas, float y) const {
  constexpr float kTickEm = 4;
  const float u = sheet.u;
  const scene::Stroke stroke = {ink_of(scene::Role::kTextDim), kHairlineEm * u};
  canvas.line({marks_.front().x, y}, {marks_.back().x, y}, stroke);
  for (size_t index = 1; index < marks_.size() && !is_even_; ++index) {
    if (marks_[index].time_us - marks_[index - 1].time_us <= kLongestGapUs) continue;
    const float middle = (marks_[index - 1].x + marks_[index].x) / 2;
    canvas.box({middle - 0.2F * u, y - 0.1F * u, 0.4F * u, 0.2F * u}, 0, ink_of(scene::Role::kBackground));
    for (const float x : {middle - 0.2F * u, middle + 0.2F * u})
      canvas.line({x - 0.15F * u, y + 0.3F * u}, {x + 0.15F * u, y - 0.25F * u}, {stroke.ink, kWireEm * u});
  }
  for (const TimeUs time_us : ticks(kTickEm * u)) {
    const float x = x_of(time_us);
    canvas.line({x, y - 0.25F * u}, {x, y}, stroke);
    canvas.text({x - kTickEm * u / 2, y, kTickEm * u, 1.2F * u}, seconds_text(time_us, sheet.look.language),
                centered(sheet.small, stroke.ink));
  }
}

}  // namespace lockstep::views
