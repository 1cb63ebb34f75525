// The screen of a directed lesson: a bar, the picture and the narration. Everything else is behind More.
#pragma once

#include <cstddef>
#include <tuple>

#include "gui/panels/panel.h"
#include "gui/widgets/controls.h"
#include "storyboard/screen.h"

namespace lockstep::calm {

/// In a window of this size, beside the course's sidebar of this width.
storyboard::Screen screen_of(const gui::View& view, scene::Size window, float sidebar);

void draw_bar(const gui::Frame& frame, scene::Rect rect);
/// Back and Continue, in their fixed place.
void draw_navigation(const gui::Frame& frame, gui::ButtonSpec back, const gui::AnyCommand& go_back,
                     gui::ButtonSpec next);

/// The step's text, question and turn, above Back and a Continue button that never moves.
class Narration {
 public:
  void draw(const gui::Frame& frame, scene::Rect rect);

 private:
  std::tuple<const course::Lesson*, size_t, bool> step_;  // that was drawn last
  float options_height_ = 0;                              // in the last frame
  bool is_compact_ = false;                               // on a phone, the step and its options need the smaller text
};

}  // namespace lockstep::calm
