#include "gui/turns/overview_player.h"

#include <algorithm>

#include "scene/motion/key_events.h"
#include "storyboard/overview.h"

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
  shown_ = storyboard::overview_of(run_, to, language,
                                   document.attempt() == nullptr ? nullptr : &document.attempt()->challenge());
  motion_ = motion::direct(run_, from, to, shown_, language);
  // The still's caption does not depend on how the run got here, so it is the same after a restart.
  const std::vector<motion::KeyEvent> events = motion::shown_events(run_, trace::kNoEvent, to, shown_);
  const std::string caption = events.empty() ? "" : motion::caption_of(events.back(), shown_, language);
  display_.show(
      [this, to, caption](const views::Look& look) {
        return views::compose({run_, to, run_.snapshot(to)}, shown_, look, caption);
      },
      shown_);
  if (has_moved) replay();
}

void OverviewPlayer::replay() { display_.play(run_, motion_, shown_); }

void OverviewPlayer::forget() { key_.reset(); }

}  // namespace lockstep::turns
