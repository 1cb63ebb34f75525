#include "gui/player/turns/overview_player.h"

#include <algorithm>

#include "storyboard/stills.h"

namespace lockstep::turns {

void OverviewPlayer::follow(const gui::Document& document, i18n::Language language, bool plays) {
  const int64_t to = document.tape().position();
  const std::tuple key = {document.past(), to, language};
  if (key == key_ || (plays && display_.is_playing())) return;
  const bool has_moved = key_ && std::get<1>(*key_) < to;
  const int64_t from = key_ ? std::min(std::get<1>(*key_), to) : trace::kNoEvent;
  key_ = key;
  display_.stop();
  run_ = document.trace();
  course::Beat step;
  if (document.has_steps()) step.predict = document.session()->shown().predict;
  display_.show(storyboard::automatic_still(
      run_, to, language, document.attempt() == nullptr ? nullptr : &document.attempt()->challenge(), step));
  shown_ = display_.shown();
  motion_ = motion::direct(run_, from, to, shown_, language);
  if (has_moved) replay();
}

void OverviewPlayer::replay() { display_.play(run_, motion_, shown_); }

void OverviewPlayer::forget() { key_.reset(); }

}  // namespace lockstep::turns
