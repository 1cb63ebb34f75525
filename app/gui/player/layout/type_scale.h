// The one type scale, in window pixels. It follows the window's size and the user's choice of larger or smaller text.
#pragma once

#include "gui/model/view.h"

namespace lockstep::layout {

/// A lower window is a phone on its side.
inline constexpr float kLowestDesktop = 500;

/// The size of each kind of text on one screen, in whole pixels.
struct TypeScale {
  float least = 0;      ///< nothing is smaller, in pictures either
  float reading = 0;    ///< pages, the toolbar and buttons
  float narration = 0;  ///< a stop's text
  float question = 0;   ///< questions, options and conclusions
  float headline = 0;   ///< a step's headline
  float picture = 0;    ///< a picture's text, at most
  float touch = 0;      ///< on a phone, the least size of what can be pressed
};

TypeScale type_scale(const gui::View& view, scene::Size window);

}  // namespace lockstep::layout
