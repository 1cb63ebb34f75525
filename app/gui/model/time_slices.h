// Gives long work a part of each frame, because the browser has no second thread.
#pragma once

#include <algorithm>
#include <chrono>

namespace lockstep::gui {

/// The slices grow, so that the window responds at once, and long work spends little time on drawing.
class TimeSlices {
 public:
  using Clock = std::chrono::steady_clock;

  /// Calls `work.advance()` until this frame's slice is used up. False once that has returned false.
  template <class Work>
  bool advance(Work& work) {
    constexpr std::chrono::milliseconds kFirstSlice(12);
    constexpr std::chrono::milliseconds kLongestSlice(50);  // longer than a frame takes to draw in software
    const Clock::time_point begin = Clock::now();
    const Clock::time_point end = begin + std::clamp<Clock::duration>(spent_, kFirstSlice, kLongestSlice);
    bool has_more = work.advance();
    while (has_more && Clock::now() < end) has_more = work.advance();
    spent_ += Clock::now() - begin;
    return has_more;
  }

  Clock::duration spent() const { return spent_; }

 private:
  Clock::duration spent_ = {};
};

}  // namespace lockstep::gui
