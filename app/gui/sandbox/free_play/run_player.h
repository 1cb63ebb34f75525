// Plays a run that has no script, in the pace of a lesson: idle time is short, and key events are slow.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "gui/model/document.h"
#include "gui/model/playback.h"
#include "gui/player/shown_log.h"
#include "gui/player/turns/display.h"
#include "scene/motion/event_scan.h"
#include "scene/views/layout.h"
#include "storyboard/describe.h"
#include "storyboard/run_log.h"

namespace lockstep::free_play {

/// It never simulates beyond the event that it shows, so the learner acts at the end of the run, without a branch.
class RunPlayer {
 public:
  explicit RunPlayer(gui::ShownLog& shown_log) : shown_log_(shown_log) {}

  /// Call when the document is replaced or no longer shown.
  void forget();
  /// Catches up with whatever has moved the run. Call it before the others.
  void follow(gui::Document& document, TimeUs now_us, i18n::Language language);
  /// Lets a frame pass. Pauses `playback` at a deciding moment, at the end, and when nothing happens any more.
  void advance(gui::Tape& tape, gui::Playback& playback, double seconds);

  /// Moves the tape to the next event that changes the picture, and plays that one.
  void step_forward(gui::Tape& tape);
  /// The last such event before the shown one; kNoEvent if there is none.
  int64_t previous_key_event() const;
  /// Playback passes the deciding moments before this event, and pauses there.
  void play_through_to(int64_t event) { goal_ = event; }
  int64_t goal() const { return goal_; }
  /// Whether the picture has yet to reach that event.
  bool is_on_way() const { return goal_ != trace::kNoEvent && (position_ < goal_ || (position_ == goal_ && lags())); }

  /// Applies from the next picture on.
  void set_order(storyboard::ClientOrder order) { order_ = order; }
  /// The picture that follow() has just made appears at once.
  void skip_fade() { fade_left_ms_ = 0; }
  /// While the user drags along the timeline, its axis stays as it is.
  void hold_axis(bool is_held);
  /// From the next picture on, the clients keep this order. If it is empty, they follow the queue. A folded queue
  /// would change its cast, so its run waits for a moment instead.
  void hold_rows(std::vector<std::string> clients);
  bool are_rows_held() const { return !layout_->held_rows.empty(); }

  const storyboard::RunLog& log() const { return *log_; }
  bool has_run() const { return log_ != nullptr; }
  /// It lags behind the run until a message has arrived.
  const storyboard::Stop& stop() const { return stop_; }
  bool lags() const { return display_.is_playing() && described_ != position_; }
  const turns::Display& display() const { return display_; }
  double fade_left_ms() const { return fade_left_ms_; }
  bool moves() const { return display_.is_playing() || fade_left_ms_ > 0 || is_axis_outdated_; }
  const views::ScrubRange& scrub_range() const { return scrub_; }
  bool is_axis_held() const { return is_axis_held_; }
  /// The time of the run that the picture shows.
  TimeUs drawn_us() const { return drawn_us_; }
  bool is_idle() const { return quiet_us_ >= kIdleUs; }

 private:
  static constexpr TimeUs kIdleUs = 60 * kSecond;

  gui::Playback::Reaction react_to_event(const gui::Tape& tape);
  bool play_key_event(const gui::Tape& tape);
  void show_still(const gui::Tape& tape, TimeUs now_us);
  void describe();
  void show_mark(const gui::Tape& tape);
  bool are_lights_outdated() const;
  bool decides() const;

  gui::ShownLog& shown_log_;
  std::shared_ptr<storyboard::RunLog> log_;
  views::VisibleItems shown_;
  storyboard::ClientOrder order_ = storyboard::ClientOrder::kArrival;
  std::unique_ptr<motion::EventScan> scan_;
  turns::Display display_;
  std::shared_ptr<views::RunningLayout> layout_ = std::make_shared<views::RunningLayout>();
  storyboard::Stop stop_;
  std::string caption_;
  i18n::Language language_ = i18n::Language::kEn;
  int64_t position_ = trace::kNoEvent;
  int64_t described_ = trace::kNoEvent;
  int64_t goal_ = trace::kNoEvent;
  views::ScrubRange scrub_;
  bool is_axis_held_ = false;
  bool is_axis_outdated_ = false;
  TimeUs drawn_us_ = 0;
  TimeUs quiet_us_ = 0;  // since the last key event
  double fade_left_ms_ = 0;
  double aim_left_seconds_ = 0;  // until a resting pointer no longer counts as aiming at a client
  double turning_ms_ = 0;        // how long before its end the motion shows its result
};

}  // namespace lockstep::free_play
