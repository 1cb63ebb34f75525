// Arithmetic on times from a trace file, which can have any 64-bit value. Event times are never negative.
#pragma once

#include <algorithm>
#include <cstdint>

#include "recipes/zookeeper.h"

namespace lockstep::trace {

/// About 73,000 years. Time axes and replays stop here, which leaves room to add margins and timeouts.
constexpr TimeUs kTimeHorizon = TimeUs{1} << 61;

/// to - from, saturating.
constexpr TimeUs between(TimeUs from, TimeUs to) {
  if (from < 0 && to > INT64_MAX + from) return INT64_MAX;
  if (from > 0 && to < INT64_MIN + from) return INT64_MIN;
  return to - from;
}

/// Milliseconds to microseconds, saturating.
constexpr TimeUs from_milliseconds(int64_t milliseconds) {
  return std::clamp(milliseconds, INT64_MIN / kMillisecond, INT64_MAX / kMillisecond) * kMillisecond;
}

/// Converts a computed time, limited to the horizon on either side of zero.
constexpr TimeUs within_horizon(double time_us) {
  constexpr auto kLimit = static_cast<double>(kTimeHorizon);
  return static_cast<TimeUs>(std::clamp(time_us, -kLimit, kLimit));
}

}  // namespace lockstep::trace
