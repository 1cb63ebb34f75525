#include "export/film_frames.h"

#include <algorithm>
#include <cmath>

namespace lockstep::picture {
namespace {

double motion_ms(const storyboard::Clip& clip, bool is_first) {
  if (!clip.motion.shots.empty()) return clip.motion.ms();
  return is_first ? 0 : motion::kFadeMs;
}

}  // namespace

FilmFrames::FilmFrames(const std::vector<storyboard::Clip>& clips, const FilmOptions& options, int fps)
    : clips_(clips), options_(options.picture) {
  constexpr double kRestMs = 1500;
  constexpr int kLastRestSeconds = 2;  // at any speed, because a GIF starts again afterwards
  const double frame_ms = 1000 * options.speed / fps;
  for (size_t clip = 0; clip < clips.size(); ++clip) {
    const double end_ms = motion_ms(clips[clip], clip == 0);
    for (int frame = 0; frame * frame_ms < end_ms; ++frame) frames_.push_back({clip, frame * frame_ms});
    const double resting = clip + 1 == clips.size() ? kLastRestSeconds * fps : std::ceil(kRestMs / frame_ms);
    frames_.insert(frames_.end(), static_cast<size_t>(resting), {clip, end_ms});
  }
}

std::vector<size_t> FilmFrames::resting_frames() const {
  std::vector<size_t> resting(clips_.size());
  for (size_t frame = 0; frame < frames_.size(); ++frame) resting[frames_[frame].clip] = frame;
  return resting;
}

scene::Scene FilmFrames::at(size_t frame) {
  const Time time = frames_[frame];
  if (open_ != time.clip) open(time.clip);
  return framed(picture_at(time.ms), clips_[time.clip].title, measure_, options_);
}

views::Look FilmFrames::look_of(size_t clip) const {
  views::Look look = look_for(options_, measure_, !clips_[clip].title.empty());
  look.shared = clips_[clip].shared;
  return look;
}

void FilmFrames::open(size_t clip) {
  const storyboard::Clip& now = clips_[clip];
  previous_.reset();
  if (clip > 0) previous_ = open_ == clip - 1 ? still_ : clips_[clip - 1].still.draw(look_of(clip - 1));
  still_ = now.still.draw(look_of(clip));
  player_.reset();
  if (!now.motion.shots.empty()) player_.emplace(*now.run, now.motion, now.still.shown, look_of(clip), previous_);
  open_ = clip;
}

/// A motion ends by fading into the still, which may have another caption.
views::Picture FilmFrames::picture_at(double ms) {
  const size_t clip = open_.value_or(0);
  const double left_ms = motion_ms(clips_[clip], clip == 0) - ms;
  if (left_ms <= 0) return still_;
  if (player_ && left_ms >= motion::kFadeMs) return player_->at(ms);
  const views::Picture before = player_ ? player_->at(ms + left_ms - motion::kFadeMs) : previous_.value_or(still_);
  return views::blend(before, still_, motion::eased(static_cast<float>(1 - left_ms / motion::kFadeMs)));
}

}  // namespace lockstep::picture
