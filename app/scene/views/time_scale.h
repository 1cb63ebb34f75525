// Where each moment lies on a timeline.
#pragma once

#include <utility>
#include <vector>

#include "recipes/zookeeper.h"

namespace lockstep::views {

/// The time axis of a run that plays on. It reaches from the start of the run to `end_us`.
struct ScrubRange {
  TimeUs from_us = 0;  ///< Time before this is condensed,
  TimeUs to_us = 0;    ///< and so is time after this.
  TimeUs end_us = 0;
};

/// The least distance between two moments on an axis.
struct Clearance {
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  float width = 0;
};

/// Asks for a scale on which close moments are spread in their order.
struct Spread {
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  std::vector<Clearance> clearances = {};  ///< They give way if they would take most of the width.
  TimeUs longest_gap_us = 0;               ///< a longer one between two of their moments is shortened; 0: none is
  bool grows_in_steps = false;             ///< it leaves some width free, so that it changes rarely as a run goes on
};

/// Maps time to x. It is linear between two of its knots.
class TimeScale {
 public:
  static TimeScale even(TimeUs from_us, TimeUs to_us, float left, float width);
  static TimeScale spread(Spread wanted, float left, float width);
  /// The whole run. The stretch in the middle passes evenly, and has most of the width.
  static TimeScale scrubbed(const ScrubRange& range, float left, float width);

  /// Clamped to the scale, as is its reverse.
  float x_of(TimeUs time_us) const;
  TimeUs time_at(float x) const;
  /// Where what lies at `x` on this scale lies on the other. What is beside the axis stays in its place.
  float x_on(const TimeScale& other, float x) const;

  float left() const { return knots_.front().x; }
  float right() const { return right_; }
  /// A round span of time that is at least this wide where nothing is shortened.
  TimeUs tick_step(float least_width) const;
  /// The multiples of tick_step() that are at least that far apart.
  std::vector<TimeUs> ticks(float least_width) const;
  /// The middle of each stretch that is shortened.
  const std::vector<float>& breaks() const { return breaks_; }

  bool operator==(const TimeScale&) const = default;

 private:
  struct Knot {
    TimeUs time_us = 0;
    float x = 0;

    bool operator==(const Knot&) const = default;
  };

  std::vector<Knot> knots_ = {{}};  // in order
  std::vector<float> breaks_;
  double px_per_us_ = 1;
  float right_ = 0;
};

/// How much of its past a run that plays on shows in its timeline.
constexpr TimeUs kSteadySpanUs = 25 * kSecond;
/// The range around the present in a run that has been played up to `end_us`.
ScrubRange scrub_range_at(TimeUs now_us, TimeUs end_us);

}  // namespace lockstep::views
