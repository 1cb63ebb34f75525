// The time axis that the timeline and the history strip share.
#pragma once

#include <vector>

#include "scene/views/sheet.h"

namespace lockstep::views {

/// Maps time to x. It is linear between two of its marks.
class TimeScale {
 public:
  /// All of the time passes evenly.
  static TimeScale even(TimeUs from_us, TimeUs to_us, float left, float width);
  /// A long gap between two of `times` is shortened and marked on the axis, so that short ones stay visible.
  /// The gap after each of `widened` has room for a short label.
  static TimeScale condensed(std::vector<TimeUs> times, float left, float width,
                             const std::vector<TimeUs>& widened = {});

  /// The whole run. The stretch in the middle passes evenly, and has most of the width.
  static TimeScale scrubbed(const ScrubRange& range, float left, float width);

  float x_of(TimeUs time_us) const;
  /// The reverse of x_of(), clamped to the axis.
  TimeUs time_at(float x) const;
  /// A line at `y` with times below it: round ones if time passes evenly, and else those of the marks.
  void draw_axis(const Sheet& sheet, scene::Canvas& canvas, float y) const;

 private:
  struct Mark {
    TimeUs time_us = 0;
    float x = 0;
  };

  std::vector<TimeUs> ticks(float least_distance) const;
  bool is_shortened(const Mark& from, const Mark& to) const;

  std::vector<Mark> marks_;  // at least one, in order
  bool is_even_ = true;
  ScrubRange even_part_;  // of an even scale
};

/// How much of its past a run that plays on shows in its history strip. It also keeps a frame's cost constant.
constexpr TimeUs kSteadySpanUs = 25 * kSecond;
/// The range around the present in a run that has been played up to `end_us`.
ScrubRange scrub_range_at(TimeUs now_us, TimeUs end_us);

}  // namespace lockstep::views
