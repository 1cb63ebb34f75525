// Draws a motion at any time in it. The window and exported videos both use it.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>

#include "scene/motion/motion.h"

namespace lockstep::motion {

/// Starts and ends slowly. Both numbers go from 0 to 1.
float eased(float share);

class Player {
 public:
  /// `run` must outlive it. `previous` is the picture that the motion starts from, if there is one.
  Player(const trace::Trace& run, Motion motion, views::VisibleItems shown, const views::Look& look,
         std::optional<views::Picture> previous);

  /// With `stills`, each key event is shown as its result, and nothing moves.
  views::Picture at(double ms, bool stills = false) const;

 private:
  const views::Picture& picture_after(size_t shot) const;
  /// The picture just before the shot's notifications leave; nullptr if the shot before has already shown that moment.
  const views::Picture* picture_at_firing(size_t shot) const;
  views::Picture countdown(size_t shot, float share) const;
  views::Picture with_flights(size_t shot, float share) const;

  const trace::Trace* run_;
  Motion motion_;
  views::VisibleItems shown_;
  views::VisibleItems passing_;  // without what appears only at the stop
  views::Look look_;
  std::optional<views::Picture> previous_;
  mutable std::deque<views::Picture> pictures_;                      // of the first shots
  mutable std::map<size_t, std::optional<views::Picture>> firings_;  // by shot
};

}  // namespace lockstep::motion
