// Draws each frame of an animation.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "export/film.h"
#include "export/pango_measure.h"
#include "scene/motion/player.h"

namespace lockstep::picture {

/// Each clip plays its motion and rests at its still. Frames are cheapest when they are asked for in order.
class FilmFrames {
 public:
  /// `clips` and `options` must outlive it. Requires at least one clip.
  FilmFrames(const std::vector<storyboard::Clip>& clips, const FilmOptions& options, int fps);

  size_t size() const { return frames_.size(); }
  /// The last frame of each clip.
  std::vector<size_t> resting_frames() const;
  /// Whether the frame is known to equal the one before it.
  bool repeats(size_t frame) const { return frame > 0 && frames_[frame] == frames_[frame - 1]; }
  scene::Scene at(size_t frame);

 private:
  /// A time in a clip. While the clip rests, that is the end of its motion.
  struct Time {
    size_t clip = 0;
    double ms = 0;

    bool operator==(const Time&) const = default;
  };

  views::Look look_of(size_t clip) const;
  void open(size_t clip);
  views::Picture picture_at(double ms);

  const std::vector<storyboard::Clip>& clips_;
  const PictureOptions& options_;
  const PangoMeasure measure_;
  std::vector<Time> frames_;

  std::optional<size_t> open_;  // the clip that the members below belong to
  views::Picture still_;
  std::optional<views::Picture> previous_;
  std::optional<motion::Player> player_;
};

}  // namespace lockstep::picture
