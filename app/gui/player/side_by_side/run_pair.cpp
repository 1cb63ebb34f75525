#include "gui/player/side_by_side/run_pair.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace lockstep::gui {

RunPair::RunPair(std::array<RunToCompare, 2> runs, std::optional<TimeUs> end_us, i18n::Language language)
    : language_(language) {
  if (end_us) times_.insert(*end_us);
  for (size_t side = 0; side < 2; ++side) {
    runs_[side] = std::make_unique<PlayedRun>(std::move(runs[side]));
    const trace::Trace& events = runs_[side]->source().run;
    const int64_t last = end_us ? events.index_at(*end_us) : events.size() - 1;
    for (int64_t i = 0; i <= last; ++i) {
      times_.insert(events.time_at(i));
      if (is_key_event(events.kind_at(i)) || trace::is_mark(events.kind_at(i)))
        key_times_[side].insert(events.time_at(i));
    }
    jump_times_.insert(key_times_[side].begin(), key_times_[side].end());
  }
  difference_ = first_difference(runs_[0]->source().run, runs_[1]->source().run);
  if (difference_ && difference_->time_us > this->end_us()) difference_.reset();
  if (difference_) jump_times_.insert(difference_->time_us);
  show(0);
}

bool RunPair::moves() const { return playing() || motions_end_us_ || runs_[0]->is_fading() || runs_[1]->is_fading(); }

void RunPair::set_language(i18n::Language language) {
  if (std::exchange(language_, language) != language) restart_motion();
}

void RunPair::play_or_pause() {
  if (now_us() == end_us()) seek(0);
  if (now_us() < end_us()) playback_.play_or_pause();
}

void RunPair::advance(double seconds) {
  const double ms = 1000 * seconds;
  const bool upper_moves = runs_[0]->advance(ms);
  const bool lower_moves = runs_[1]->advance(ms);
  if (upper_moves || lower_moves) return;
  if (motions_end_us_) return end_motions(*motions_end_us_);
  if (playing() && !runs_[0]->is_fading()) pass_quiet_time(seconds);
}

TimeUs RunPair::next_pause_us() const {
  return difference_ && difference_->time_us > now_us() ? difference_->time_us : end_us();
}

void RunPair::pass_quiet_time(double seconds) {
  // Network delays differ between the runs. What happens this close together plays together.
  constexpr TimeUs kMotionSpanUs = 250 * kMillisecond;
  constexpr TimeUs kLongestQuietUs = 2 * kSecond;  // on screen
  const QuietTime quiet =
      quiet_ ? *quiet_ : QuietTime{now_us(), runs_[1]->next_key_time(runs_[0]->next_key_time(next_pause_us()))};
  const double rate = std::max(1.0, static_cast<double>(quiet.to_us - quiet.from_us) / kLongestQuietUs);
  const TimeUs time_us = now_us() + static_cast<TimeUs>(std::ceil(seconds * rate * kSecond));
  if (time_us < quiet.to_us) {
    show(time_us);
    quiet_ = quiet;
    return;
  }
  const TimeUs until_us = std::min(quiet.to_us + kMotionSpanUs, next_pause_us());
  for (const auto& run : runs_) run->play_to(until_us);
  motions_end_us_ = until_us;
}

void RunPair::end_motions(TimeUs time_us) {
  show(time_us);
  for (const auto& run : runs_) run->fade_in();
  if (is_at_difference() || now_us() == end_us()) playback_.pause();
}

void RunPair::seek(TimeUs time_us) {
  playback_.pause();
  show(std::clamp<TimeUs>(time_us, 0, end_us()));
}

void RunPair::move(cmd::MovePair command) {
  constexpr TimeUs kScrubSteps = 50;
  const TimeUs step_us = (command.forward ? end_us() : -end_us()) / kScrubSteps;
  switch (command.target) {
    case cmd::MovePair::kEvent: seek(adjacent(times_, command.forward)); break;
    case cmd::MovePair::kKeyEvent: seek(adjacent(jump_times_, command.forward)); break;
    case cmd::MovePair::kFraction: seek(now_us() + step_us); break;
    case cmd::MovePair::kEnd: seek(command.forward ? end_us() : 0); break;
    case cmd::MovePair::kDifference: seek(difference_ ? difference_->time_us : now_us()); break;
  }
  for (const auto& run : runs_) run->fade_in();
}

TimeUs RunPair::adjacent(const std::set<TimeUs>& times, bool forward) const {
  if (forward) {
    const auto next = times.upper_bound(now_us());
    return next == times.end() ? end_us() : *next;
  }
  const auto here = times.lower_bound(now_us());
  return here == times.begin() ? 0 : *std::prev(here);
}

void RunPair::show(TimeUs time_us) {
  quiet_.reset();
  motions_end_us_.reset();
  playback_.move_playhead(time_us);
  for (const auto& run : runs_) run->show(time_us, language_);
}

}  // namespace lockstep::gui
