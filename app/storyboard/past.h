// The moments before a stop, at which the learner can look back without moving the run.
#pragma once

#include <vector>

#include "scene/motion/key_events.h"
#include "storyboard/stop.h"

namespace lockstep::storyboard {

/// It shows nothing after the stop, and nothing that the stop withholds.
class Past {
 public:
  /// Requires a picture that has a run, which must outlive this.
  explicit Past(const StopPicture& stop);

  TimeUs end_us() const { return end_us_; }
  /// The times of the events that change the picture, in order. None is at the end.
  const std::vector<TimeUs>& changes() const { return changes_; }
  /// The nearest of those, or else the start or the end.
  TimeUs before(TimeUs time_us) const;
  TimeUs after(TimeUs time_us) const;
  /// For a bar on which each change can be reached.
  views::TimeScale scale(float left, float width) const;

  views::Picture picture_at(TimeUs time_us, const views::Look& look) const;

 private:
  const trace::Trace* run_;
  int64_t position_;
  TimeUs end_us_;
  views::VisibleItems shown_;
  std::vector<motion::KeyEvent> events_;
  std::vector<TimeUs> changes_;
};

}  // namespace lockstep::storyboard
