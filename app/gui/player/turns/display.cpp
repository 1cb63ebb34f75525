#include "gui/player/turns/display.h"

#include <algorithm>
#include <utility>

namespace lockstep::turns {
namespace {

views::Look sharing(views::Look look, const views::SharedStop& shared) {
  look.shared = shared;
  return look;
}

}  // namespace

void Display::show(storyboard::StopPicture still, views::SharedStop shared) {
  still_ = std::move(still);
  shared_ = std::move(shared);
  if (!playing_) before_ = drawn_;
  composed_.reset();
  past_.reset();
  looked_at_.reset();
}

const storyboard::Past* Display::past() const {
  if (still_.run == nullptr) return nullptr;
  if (!past_) past_.emplace(still_);
  return past_->changes().empty() ? nullptr : &*past_;
}

void Display::look_back(TimeUs time_us) {
  looked_at_ = time_us < past()->end_us() ? std::optional(time_us) : std::nullopt;
  before_ = drawn_;
  earlier_.reset();
  is_at_rest_ = false;
}

void Display::play(const trace::Trace& run, motion::Motion motion, views::VisibleItems shown,
                   views::SharedStop shared) {
  playing_ = {&run, std::move(motion), std::move(shown), std::move(shared)};
  before_ = drawn_;
  player_.reset();
  looked_at_.reset();
}

void Display::stop() {
  playing_.reset();
  player_.reset();
  before_ = drawn_;
}

void Display::clear() {
  before_ = {};
  drawn_ = {};
}

double Display::advance(double ms) {
  if (!playing_) return -1;
  playing_->ms += ms;
  return playing_->motion.ms() - playing_->ms;
}

std::vector<std::string> Display::captions() const {
  std::vector<std::string> captions;
  if (!playing_) return captions;
  constexpr double kRestShare = 0.2;  // of a shot, after its effect has appeared
  double end_ms = 0;
  for (const motion::Shot& shot : playing_->motion.shots) {
    end_ms += shot.ms;
    if (end_ms - kRestShare * shot.ms <= playing_->ms && !shot.caption.empty() && !shot.continues)
      captions.push_back(shot.caption);
  }
  return captions;
}

const views::Picture& Display::still(const views::Look& look) const {
  if (look != look_ || look.measure->generation() != font_generation_) {
    look_ = look;
    font_generation_ = look.measure->generation();
    composed_.reset();
    earlier_.reset();
    player_.reset();
  }
  if (composed_) return *composed_;
  is_at_rest_ = false;
  return composed_.emplace(still_.draw ? still_.draw(sharing(look, shared_)) : views::Picture());
}

const views::Picture& Display::at_rest(const views::Look& look) const {
  const views::Picture& present = still(look);
  if (!looked_at_) return present;
  if (earlier_) return *earlier_;
  return earlier_.emplace(past()->picture_at(*looked_at_, sharing(look, shared_)));
}

const scene::Scene& Display::scene(const views::Look& look, double fade_left_ms, bool stills) const {
  const views::Picture& goal = at_rest(look);
  const bool rests = !playing_ && (fade_left_ms <= 0 || stills);
  if (rests && is_at_rest_) return scene_;
  is_at_rest_ = rests;
  if (playing_) {
    drawn_ = motion_frame(*playing_, stills);
  } else {
    drawn_ = rests ? goal : fade_frame(goal, fade_left_ms);
  }
  scene_ = views::flatten(drawn_);
  return scene_;
}

views::Picture Display::motion_frame(const ActiveMotion& active, bool stills) const {
  if (!player_) player_.emplace(*active.run, active.motion, active.shown, sharing(look_, active.shared), before_);
  return player_->at(active.ms, stills);
}

views::Picture Display::fade_frame(const views::Picture& still, double left_ms) const {
  return views::blend(before_, still, motion::eased(static_cast<float>(1 - left_ms / motion::kFadeMs)));
}

}  // namespace lockstep::turns
