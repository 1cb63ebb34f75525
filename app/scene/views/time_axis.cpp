#include "scene/views/time_axis.h"

#include <algorithm>

namespace lockstep::views {
namespace {

constexpr TimeUs kLongestGapUs = 1500 * kMillisecond;
constexpr TimeUs kWidenedGapUs = 500 * kMillisecond;

}  // namespace

TimeScale TimeScale::even(TimeUs from_us, TimeUs to_us, float left, float width) {
  TimeScale scale;
  scale.marks_ = {{from_us, left}, {to_us, left + width}};
  scale.even_part_ = {from_us, to_us, to_us};
  return scale;
}

TimeScale TimeScale::scrubbed(const ScrubRange& range, float left, float width) {
  constexpr float kCondensedShare = 0.15F;
  // A condensed stretch grows at the usual scale until it has its share, so that nothing jumps when it begins.
  const auto width_of = [&](TimeUs span_us) {
    return width * std::min(kCondensedShare, static_cast<float>(span_us) / static_cast<float>(range.end_us));
  };
  TimeScale scale = even(range.from_us, range.to_us, left + width_of(range.from_us),
                         width - width_of(range.from_us) - width_of(range.end_us - range.to_us));
  if (range.from_us > 0) scale.marks_.insert(scale.marks_.begin(), {0, left});
  if (range.end_us > range.to_us) scale.marks_.push_back({range.end_us, left + width});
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

TimeScale TimeScale::condensed(std::vector<TimeUs> times, float left, float width, const std::vector<TimeUs>& widened) {
  constexpr TimeUs kLeastTotalUs = 2 * kSecond;  // A run that has only just begun does not fill the width.
  std::sort(times.begin(), times.end());
  times.erase(std::unique(times.begin(), times.end()), times.end());
  TimeScale scale;
  scale.is_even_ = false;
  float total = 0;
  for (const TimeUs time_us : times) {
    const TimeUs gap_us = scale.marks_.empty() ? 0 : time_us - scale.marks_.back().time_us;
    const bool is_widened =
        !scale.marks_.empty() && std::count(widened.begin(), widened.end(), scale.marks_.back().time_us) > 0;
    total += static_cast<float>(std::clamp(gap_us, is_widened ? kWidenedGapUs : 0, kLongestGapUs));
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

TimeUs TimeScale::time_at(float x) const {
  const auto next = std::partition_point(marks_.begin(), marks_.end(), [&](const Mark& mark) { return mark.x <= x; });
  if (next == marks_.begin()) return next->time_us;
  const Mark& last = *std::prev(next);
  if (next == marks_.end()) return last.time_us;
  const double share = (x - last.x) / (next->x - last.x);
  return last.time_us + static_cast<TimeUs>(share * static_cast<double>(next->time_us - last.time_us));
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
  const TimeUs from_us = even_part_.from_us;
  const TimeUs to_us = even_part_.to_us;
  TimeUs step_us = kSecond;
  for (int turn = 0; (to_us - from_us) / step_us > kIntervalsMax; ++turn)
    step_us = turn % 3 == 1 ? step_us * 5 / 2 : step_us * 2;
  for (TimeUs time_us = (from_us + step_us - 1) / step_us * step_us; time_us <= to_us; time_us += step_us)
    times.push_back(time_us);
  const bool has_room_at_start = !times.empty() && x_of(times.front()) - marks_.front().x >= least_distance;
  if (marks_.front().time_us < from_us && has_room_at_start) times.push_back(marks_.front().time_us);
  return times;
}

bool TimeScale::is_shortened(const Mark& from, const Mark& to) const {
  if (!is_even_) return to.time_us - from.time_us > kLongestGapUs;
  constexpr float kTolerance = 0.9F;
  const float even_width = x_of(even_part_.to_us) - x_of(even_part_.from_us);
  const auto share = static_cast<float>(to.time_us - from.time_us) /
                     static_cast<float>(std::max<TimeUs>(1, even_part_.to_us - even_part_.from_us));
  return to.x - from.x < kTolerance * share * even_width;
}

void TimeScale::draw_axis(const Sheet& sheet, scene::Canvas& canvas, float y) const {
  constexpr float kTickEm = 4;
  const float u = sheet.u;
  const scene::Stroke stroke = {ink_of(scene::Role::kTextDim), kHairlineEm * u};
  canvas.line({marks_.front().x, y}, {marks_.back().x, y}, stroke);
  for (size_t index = 1; index < marks_.size(); ++index) {
    if (!is_shortened(marks_[index - 1], marks_[index])) continue;
    const float middle = (marks_[index - 1].x + marks_[index].x) / 2;
    canvas.box({middle - 0.2F * u, y - 0.1F * u, 0.4F * u, 0.2F * u}, 0, ink_of(scene::Role::kBackground));
    for (const float x : {middle - 0.2F * u, middle + 0.2F * u})
      canvas.line({x - 0.15F * u, y + 0.3F * u}, {x + 0.15F * u, y - 0.25F * u}, {stroke.ink, kWireEm * u});
  }
  for (const TimeUs time_us : ticks(kTickEm * u)) {
    const float x = x_of(time_us);
    canvas.line({x, y - 0.25F * u}, {x, y}, stroke);
    const std::string words = seconds_text(time_us, sheet.look.language);
    const float wide = sheet.width(words, sheet.small);
    const float margin = sheet.look.margin().w;
    canvas.text({std::max(margin, std::min(x - wide / 2, sheet.look.size.w - margin - wide)), y, wide, 1.2F * u}, words,
                {sheet.small, stroke.ink});
  }
}

}  // namespace lockstep::views
