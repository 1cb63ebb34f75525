// How time goes by while playing: each stretch between two events gets its own time on the wall (see export/pace.h), and
// within it the playhead moves evenly, so that messages fly. The time that is shown is always the run's own.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "gui/model/tape.h"

namespace lockstep::gui {

/// Speeds are powers of two: ×¼ (-2) to ×16 (4).
constexpr int32_t kSlowest = -2;
constexpr int32_t kFastest = 4;

struct Playback {
  bool playing = false;
  int32_t speed = 0;
  TimeUs now_us = 0;                  ///< the playhead: from the position's event on, before the next one's
  std::optional<int64_t> until = {};  ///< playing stops once this event has been reached
  bool waiting = false;               ///< for a live run to reach the lesson's next step
  std::optional<size_t> skip_to = {};  ///< a lesson step to show as soon as the live run has reached it
  std::string focus = {};              ///< with `until`: what the step that is being played to is about
  std::optional<TimeUs> slow_from_us = {};  ///< with `until`: when the message that brings that step about is sent
  size_t until_step = 0;                    ///< with `until`: the step that is shown there
  bool directed = false;                    ///< with `until`: a motion plays, and moves the run when it ends

  /// To where the tape stands.
  void settle(const Tape& tape);
  /// Moves on by this much wall time. Stops at the end.
  void advance(Tape& tape, double seconds) { advance(tape, seconds, {}); }
  /// Without `until`, also stops after an event for which `pauses` returns true.
  void advance(Tape& tape, double seconds, const std::function<bool()>& pauses);
};

}  // namespace lockstep::gui
