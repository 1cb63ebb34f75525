#include "gui/sandbox/free_play/run_player.h"

#include <algorithm>

#include "gui/sandbox/free_play/goals.h"
#include "scene/views/time_scale.h"

namespace lockstep::free_play {
namespace {

using motion::Happening;

/// Seconds of the run for each second on screen. The first ones leave the learner time to act.
double idle_rate(TimeUs quiet_us, bool is_untouched) {
  if (quiet_us < (is_untouched ? 10 : 2) * kSecond) return 1;
  return quiet_us < 10 * kSecond ? 2.5 : 20;
}

/// What a real run reports at once may be a whole handover. Its steps are then played quickly, one after the other.
std::vector<motion::KeyEvent> played_events(const std::vector<motion::KeyEvent>& found, bool plays_chain) {
  std::vector<motion::KeyEvent> keys = motion::key_events(found);
  const auto is_less = [](const auto& one, const auto& other) { return one.what < other.what; };
  const motion::KeyEvent main = *std::max_element(keys.begin(), keys.end(), is_less);
  std::erase_if(keys, [](const motion::KeyEvent& key) {
    return key.what != Happening::kNotify && key.what != Happening::kDelete && key.what < Happening::kAcquire;
  });
  constexpr TimeUs kLongestHandoverUs = 500 * kMillisecond;  // With more, the picture has to catch up.
  if (!plays_chain || keys.size() < 2 ||
      keys.back().events.back().time_us - keys.front().events.front().time_us > kLongestHandoverUs)
    return {main};
  return keys;
}

/// All notifications of one release fly together, so the picture waits for the last of them.
bool is_amid_notifications(const gui::Tape& tape) {
  const trace::EventKind kind = tape.trace().kind_at(tape.position());
  return (kind == trace::EventKind::kWatchFired || kind == trace::EventKind::kSent) &&
         storyboard::more_watches_fire(tape.trace(), tape.position());
}

/// Every step matters in a counterexample, and in a run that is slowed down to show a race.
bool is_detailed(const trace::Trace& run) {
  const bool is_shortest = run.header().source == trace::Source::kExplored && run.header().scenario.steps.empty();
  return is_shortest || run.header().scenario.step.min_us >= 100 * kMillisecond;
}

/// Servers can keep a run going long after the last thing has happened, which would leave the timeline empty.
views::ScrubRange with_last_mark(const views::ScrubRange& range, const storyboard::RunLog& log) {
  constexpr TimeUs kAfterMarkUs = 2 * kSecond;
  if (log.marks().empty()) return range;
  const TimeUs to_us = log.run().time_at(log.marks().back().event) + kAfterMarkUs;
  if (to_us > range.from_us) return range;
  return {std::max<TimeUs>(0, to_us - views::kSteadySpanUs), to_us, range.end_us};
}

}  // namespace

void RunPlayer::forget() {
  display_.stop();
  display_.show({});
  display_.clear();
  *layout_ = {};
  scan_.reset();
  log_.reset();
  stop_ = {};
  fade_left_ms_ = 0;
  is_axis_held_ = false;
  is_axis_outdated_ = false;
  goal_ = trace::kNoEvent;
}

void RunPlayer::follow(gui::Document& document, TimeUs now_us, i18n::Language language) {
  constexpr TimeUs kLiveStepUs = 100 * kMillisecond;  // A live run's timers and strip move on between its events.
  constexpr int64_t kNewsMax = 200;                   // events; more are a jump
  const gui::Tape& tape = document.tape();
  const auto& log = shown_log_.read_all(document);
  const bool is_new = log_ != log;
  if (is_new) {
    forget();
    log_ = log;
    scan_ = std::make_unique<motion::EventScan>(motion::EventScan{tape.trace(), shown_, trace::Cursor(tape.trace())});
  }
  if (!is_on_way()) goal_ = trace::kNoEvent;  // Going back does not start the way there again.
  const bool is_at_present = tape.runs_by_itself() && tape.position() + 1 == tape.trace().size();
  const size_t harms = log_->harms().size();
  if (is_at_present) log_->wait_until(now_us);
  const bool is_same = std::exchange(language_, language) == language && !is_new;
  const bool is_shown = log_->harms().size() == harms && (display_.is_playing() || !are_lights_outdated());
  if (is_same && position_ == tape.position() && is_shown) {
    // A seek may stay between the same two events.
    const bool has_moved = std::exchange(is_axis_outdated_, false) || (is_axis_held_ && now_us != drawn_us_) ||
                           (is_at_present && now_us - drawn_us_ >= kLiveStepUs);
    if (has_moved && !display_.is_playing()) show_still(tape, now_us);
    return;
  }
  const bool has_news =
      is_same && is_at_present && tape.position() > position_ && tape.position() - position_ < kNewsMax;
  if (has_news && (display_.is_playing() || play_key_event(tape))) return;
  position_ = tape.position();
  if (!has_news) caption_ = storyboard::caption_at(*log_, position_, language);
  quiet_us_ = 0;
  display_.stop();
  show_still(tape, now_us);
  fade_left_ms_ = is_axis_held_ ? 0 : motion::kFadeMs;
  describe();
}

void RunPlayer::hold_axis(bool is_held) {
  if (std::exchange(is_axis_held_, is_held) && !is_held) is_axis_outdated_ = true;
}

void RunPlayer::hold_rows(std::vector<std::string> clients) {
  constexpr double kAimSeconds = 2;
  aim_left_seconds_ = clients.empty() ? 0 : kAimSeconds;
  layout_->held_rows = std::move(clients);
}

void RunPlayer::advance(gui::Tape& tape, gui::Playback& playback, double seconds) {
  constexpr TimeUs kTimerStepUs = 40 * kMillisecond;
  const double ms = 1000 * playback.run_seconds(seconds);
  fade_left_ms_ = std::max(0.0, fade_left_ms_ - ms);
  if (display_.is_playing()) {
    const double left_ms = display_.advance(ms);
    if (left_ms <= turning_ms_ && left_ms + ms > turning_ms_) describe();
    if (left_ms <= 0) display_.stop();
    return;
  }
  aim_left_seconds_ -= seconds;
  const bool waits_for_click = aim_left_seconds_ > 0 && !shown_.folded.empty();
  if (!playback.playing || fade_left_ms_ > 0 || waits_for_click) return;
  if (is_idle()) quiet_us_ = 0;
  const bool is_untouched =
      !tape.own_after() && tape.scenario().steps.empty() && tape.trace().header().source == trace::Source::kSimulated;
  const auto step_us = static_cast<TimeUs>(ms * kMillisecond * idle_rate(quiet_us_, is_untouched));
  const gui::Playback::Progress progress = playback.advance_by(tape, step_us, [&] { return react_to_event(tape); });
  if (progress == gui::Playback::Progress::kAtEnd) {
    log_->extend(tape.ended());
    if (decides()) caption_ = storyboard::caption_at(*log_, position_, language_);
    describe();
    show_still(tape, playback.now_us);
  } else if (progress == gui::Playback::Progress::kBetweenEvents) {
    quiet_us_ += step_us;
    if (is_idle()) playback.pause();
    if (playback.now_us - drawn_us_ >= kTimerStepUs) show_still(tape, playback.now_us);
  }
}

gui::Playback::Reaction RunPlayer::react_to_event(const gui::Tape& tape) {
  using Reaction = gui::Playback::Reaction;
  if (is_amid_notifications(tape) && tape.position() != goal_) return Reaction::kGoOn;
  log_->extend(tape.ended());
  const bool plays = play_key_event(tape);
  if (position_ == goal_) {
    if (!plays) show_mark(tape);
    return Reaction::kPause;
  }
  if (!plays) return Reaction::kGoOn;
  return decides() && position_ > goal_ ? Reaction::kPause : Reaction::kEndFrame;
}

/// For an event without a motion of its own.
void RunPlayer::show_mark(const gui::Tape& tape) {
  caption_ = storyboard::caption_at(*log_, position_, language_);
  describe();
  show_still(tape, tape.snapshot().time_us);
}

void RunPlayer::step_forward(gui::Tape& tape) {
  if (display_.is_playing()) describe();
  display_.stop();
  const TimeUs latest_us = tape.snapshot().time_us + kIdleUs;
  while (tape.snapshot().time_us < latest_us) {
    tape.seek(position_ + 1);
    if (tape.position() == position_) break;
    while (is_amid_notifications(tape)) tape.seek(tape.position() + 1);
    log_->extend(tape.ended());
    if (play_key_event(tape)) return;
  }
  show_mark(tape);
}

int64_t RunPlayer::previous_key_event() const {
  constexpr int64_t kStretch = 200;  // events that are searched at a time
  const trace::Trace& run = log_->run();
  const auto marks = log_->marks(position_ - 1);
  const auto notable = std::find_if(marks.rbegin(), marks.rend(),
                                    [](const auto& mark) { return mark.kind != storyboard::MarkKind::kRoutine; });
  int64_t found = notable == marks.rend() ? trace::kNoEvent : notable->event;
  motion::EventScan scan = {run, shown_, trace::Cursor(run)};
  for (int64_t end = position_; end > found + 1; end -= kStretch) {
    for (int64_t index = std::max(found + 1, end - kStretch); index < end; ++index) {
      motion::scan_event(scan, run.event(index), index);
      if (!is_detailed(run)) std::erase_if(scan.found, motion::is_chatter);
      if (!std::exchange(scan.found, {}).empty()) found = index;
    }
  }
  return found;
}

void RunPlayer::describe() {
  described_ = position_;
  stop_ = storyboard::describe(storyboard::AtRun{log_.get(), position_}, {language_});
  prefer_own_lesson(*log_, position_, stop_);
}

/// A risk can begin or end with an event that has no mark.
bool RunPlayer::are_lights_outdated() const {
  const trace::Judge& judge = log_->judge();
  for (size_t index = 0; index < stop_.lights.size(); ++index) {
    const trace::Harm* finding = judge.finding(static_cast<trace::Invariant>(index), position_);
    if (stop_.lights[index].event != (finding != nullptr ? finding->event : trace::kNoEvent)) return true;
  }
  return judge.has_victim(position_) != judge.has_victim(described_);
}

bool RunPlayer::decides() const {
  const auto marks = log_->marks(position_);
  return !marks.empty() && marks.back().event == position_ && marks.back().decides();
}

/// Moves up to the tape, and starts a shot for the most important event on the way. False if there is none.
bool RunPlayer::play_key_event(const gui::Tape& tape) {
  constexpr int32_t kQuickMs = 450;
  constexpr int32_t kRoutineMs = 900;
  constexpr int32_t kChainMs = 900;  // The picture falls behind the real run by as much.
  constexpr int32_t kLiveHoldMs = 2000;
  const trace::Trace& run = tape.trace();
  const size_t known = log_->marks(position_).size();
  while (position_ < tape.position()) motion::scan_event(*scan_, run.event(++position_), tape.position());
  std::vector<motion::KeyEvent> keys = std::exchange(scan_->found, {});
  if (!is_detailed(run)) std::erase_if(keys, motion::is_chatter);
  const auto marks = log_->marks(position_).subspan(known);
  const auto last_from = [&](storyboard::MarkKind least) {
    return std::find_if(marks.rbegin(), marks.rend(), [&](const auto& mark) { return mark.kind >= least; });
  };
  // A live run reports several events at once, and what follows a harm must not hide it.
  const auto harm = last_from(storyboard::MarkKind::kHarm);
  const auto notable = harm != marks.rend() ? harm : last_from(storyboard::MarkKind::kChange);
  const bool is_notable = notable != marks.rend();
  if (keys.empty() && !is_notable) {
    if (!marks.empty() || are_lights_outdated()) describe();
    return false;
  }
  const bool has_caption = !keys.empty() && (!is_notable || notable->kind != storyboard::MarkKind::kHarm);
  if (keys.empty()) keys.push_back({Happening::kFault, {run.event(position_)}, {run.lane_at(position_)}});
  keys = played_events(keys, tape.runs_by_itself() && has_caption);
  const motion::KeyEvent& key = keys.back();
  motion::Motion motion = motion::direct_events(run, keys, position_, shown_, language_);
  motion::Shot& shot = motion.shots[keys.size()];
  if (!has_caption) shot.caption = storyboard::caption_at(*log_, notable->event, language_);
  if (!is_detailed(run) && !is_notable) {
    // The queue's upkeep is too quick for captions of its own.
    const bool is_upkeep = key.what >= Happening::kCreate && key.what <= Happening::kNotify &&
                           key.events.front().kind != trace::EventKind::kRoleChanged;
    shot.ms = is_upkeep ? kQuickMs : kRoutineMs;
    if (is_upkeep && !caption_.empty()) shot.caption = caption_;
    if (is_upkeep) shot.flying_caption = shot.caption;
  }
  const auto has_topic = [](const storyboard::Mark& mark) { return mark.topic != storyboard::MarkTopic::kEvent; };
  if (const auto named = std::find_if(marks.rbegin(), marks.rend(), has_topic); named != marks.rend() && has_caption) {
    shot.caption = storyboard::caption_at(*log_, named->event, language_);
    shot.ms = std::max(shot.ms, kRoutineMs);
  }
  for (size_t index = 1; keys.size() > 1 && index <= keys.size(); ++index)
    motion.shots[index].ms = kChainMs / static_cast<int32_t>(keys.size());
  // Real time cannot be stopped at a deciding moment, but its picture can stay for a while.
  if (tape.runs_by_itself() && is_notable && notable->decides()) motion.shots.back().ms = kLiveHoldMs;
  caption_ = shot.caption;
  turning_ms_ = shot.counts_down ? 0 : shot.ms * (1.0 - shot.turning_share()) + motion.shots.back().ms - 1;
  quiet_us_ = 0;
  fade_left_ms_ = 0;
  show_still(tape, tape.snapshot().time_us);
  display_.play(run, std::move(motion), shown_, {.running = layout_});
  return true;
}

void RunPlayer::show_still(const gui::Tape& tape, TimeUs now_us) {
  trace::Snapshot now = tape.snapshot();
  drawn_us_ = now.time_us = std::max(now.time_us, now_us);
  constexpr TimeUs kLeastAxisUs = 10 * kSecond;
  const TimeUs end_us = std::max({drawn_us_, tape.trace().last().time_us, tape.ended() ? 1 : kLeastAxisUs});
  if (!is_axis_held_ || scrub_.end_us == 0) {
    scrub_ = views::scrub_range_at(drawn_us_, end_us);
    if (tape.ended() && drawn_us_ == end_us) scrub_ = with_last_mark(scrub_, *log_);
  }
  storyboard::StopPicture still =
      storyboard::run_still(*log_, position_, std::move(now), caption_, language_, scrub_, order_);
  shown_ = still.shown;
  display_.show(std::move(still), {.running = layout_});
}

}  // namespace lockstep::free_play
