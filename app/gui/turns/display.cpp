#include "gui/turns/display.h"

#include <utility>

#include "storyboard/labels.h"

namespace lockstep::turns {

void Display::show(Still still, views::Shown shown) {
  still_ = std::move(still);
  shown_ = std::move(shown);
  if (!playing_) before_ = drawn_;
  composed_.reset();
}

void Display::play(const trace::Trace& run, motion::Motion motion, views::Shown shown) {
  playing_ = {&run, std::move(motion), std::move(shown)};
  before_ = drawn_;
  player_.reset();
}

void Display::stop() {
  playing_.reset();
  player_.reset();
  before_ = drawn_;
}

double Display::advance(double ms) {
  if (!playing_) return -1;
  playing_->ms += ms;
  return playing_->motion.ms() - playing_->ms;
}

const scene::Scene& Display::scene(const views::Look& look, int font_generation, double fade_left_ms,
                                   bool stills) const {
  if (look != look_ || font_generation != font_generation_) {
    look_ = look;
    font_generation_ = font_generation;
    composed_.reset();
    player_.reset();
  }
  const bool rests = !playing_ && (fade_left_ms <= 0 || stills);
  if (rests && is_at_rest_ && composed_) return scene_;
  is_at_rest_ = rests;
  if (playing_) {
    if (!player_) player_.emplace(*playing_->run, playing_->motion, playing_->shown, look, before_);
    drawn_ = player_->at(playing_->ms, stills);
  } else {
    if (!composed_) composed_ = storyboard::legible_picture(still_, look);
    const auto share = static_cast<float>(1 - fade_left_ms / motion::kFadeMs);
    drawn_ = rests ? *composed_ : views::blend(before_, *composed_, motion::eased(share));
  }
  return scene_ = views::flatten(drawn_);
}

}  // namespace lockstep::turns
