#include "gui/model/playback.h"

#include <algorithm>
#include <cmath>

#include "scene/pace.h"

namespace lockstep::gui {

void Playback::settle(const Tape& tape) { now_us = tape.snapshot().time_us; }

void Playback::advance(Tape& tape, double seconds, const std::function<bool()>& pauses) {
  constexpr double kSlowMotion = 4;
  double budget = seconds * std::exp2(speed) * picture::speed_up(tape.scenario().clients.size());
  const auto stop = [&] {
    playing = tape.runs_by_itself() && !until;
    until.reset();
  };
  while (playing && budget > 0) {
    // Asked, not simulated: what nobody has seen yet can still be interfered with.
    const std::optional<TimeUs> next_time = tape.next_time();
    if (!next_time || (until && tape.position() >= *until)) return stop();
    const int64_t next = tape.position() + 1;
    const TimeUs from = tape.snapshot().time_us;
    const TimeUs to = *next_time;
    now_us = std::clamp(now_us, from, to);
    const double whole = picture::wall_seconds(to - from) * (until && slow_from_us && from >= *slow_from_us ? kSlowMotion : 1);
    const double share_left = to > from ? static_cast<double>(to - now_us) / static_cast<double>(to - from) : 0;
    if (budget < whole * share_left) {
      now_us += static_cast<TimeUs>(budget / whole * static_cast<double>(to - from));
      return;
    }
    budget -= whole * share_left;
    tape.seek(next);
    if (tape.position() != next) return stop();  // the end, without an event of its own
    now_us = to;
    if (!until && pauses && pauses()) playing = false;
  }
}

}  // namespace lockstep::gui
