// Two runs on one clock.
#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <optional>
#include <set>

#include "gui/model/commands/pair_commands.h"
#include "gui/model/playback.h"
#include "gui/player/side_by_side/first_difference.h"
#include "gui/player/side_by_side/played_run.h"

namespace lockstep::gui {

/// While it plays, quiet time passes quickly. When something happens in either run, the clock waits while both show
/// their motions.
class RunPair {
 public:
  /// The clock starts at 0, and ends at `end_us` or else with the longer run.
  RunPair(std::array<RunToCompare, 2> runs, std::optional<TimeUs> end_us, i18n::Language language);

  const PlayedRun& run(size_t side) const { return *runs_[side]; }
  const std::set<TimeUs>& key_times(size_t side) const { return key_times_[side]; }
  const std::optional<FirstDifference>& difference() const { return difference_; }
  bool is_at_difference() const { return difference_ && difference_->time_us == now_us(); }
  TimeUs now_us() const { return playback_.now_us; }
  TimeUs end_us() const { return *times_.rbegin(); }
  bool playing() const { return playback_.playing; }
  /// It plays, or a picture has yet to come to rest.
  bool moves() const;

  void set_language(i18n::Language language);
  /// At the end, starts again.
  void play_or_pause();
  /// Plays for this much wall time at normal speed. Pauses at the first difference and at the end.
  void advance(double seconds);
  /// Both pause playback.
  void seek(TimeUs time_us);
  void move(cmd::MovePair command);
  /// Takes back a motion that has begun, so that it plays again.
  void restart_motion() { show(now_us()); }

 private:
  /// The time from one motion to the first event of the next.
  struct QuietTime {
    TimeUs from_us = 0;
    TimeUs to_us = 0;
  };

  TimeUs adjacent(const std::set<TimeUs>& times, bool forward) const;
  TimeUs next_pause_us() const;
  void pass_quiet_time(double seconds);
  void end_motions(TimeUs time_us);
  void show(TimeUs time_us);

  std::array<std::unique_ptr<PlayedRun>, 2> runs_;
  std::array<std::set<TimeUs>, 2> key_times_;
  std::set<TimeUs> times_ = {0};  ///< of all events in either run
  std::set<TimeUs> jump_times_;
  std::optional<FirstDifference> difference_;
  i18n::Language language_;
  Playback playback_;  ///< its own, because the open run stays where it is
  std::optional<QuietTime> quiet_;
  std::optional<TimeUs> motions_end_us_;  ///< where the clock is once the playing motions have ended
};

/// Published by the controller.
struct PairState {
  std::unique_ptr<RunPair> pair;  ///< nullptr while the view is closed
  bool has_variants = false;      ///< the runs are a lesson's, and others can be selected
  bool concealed = false;         ///< the runs would answer an open prediction
  size_t shown_side = 0;          ///< where there is room for only one
};

namespace cmd {

/// Shows two runs that are not a lesson's. Both must reach beyond `end_us`, or have ended.
struct CompareRuns {
  std::array<RunToCompare, 2> runs;
  TimeUs end_us = 0;
  TimeUs shown_us = 0;
};

}  // namespace cmd

}  // namespace lockstep::gui
