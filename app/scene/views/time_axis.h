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
  static TimeScale condensed(std::vector<TimeUs> times, float left, float width);

  float x_of(TimeUs time_us) const;
  /// A line at `y` with times below it: round ones if time passes evenly, and else those of the marks.
  void draw_axis(const Sheet& sheet, scene::Canvas& canvas, float y) const;

 private:
  struct Mark {
    TimeUs time_us = 0;
    float x = 0;
  };

  std::vector<TimeUs> ticks(float least_distance) const;

  std::vector<Mark> marks_;  // at least one, in order
  bool is_even_ = true;
};

}  // namespace lockstep::views
