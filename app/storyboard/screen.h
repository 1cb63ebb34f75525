// Where the parts of the lesson screen are. `check` and `lockstep draw --storyboard` use it in place of the window,
// which has the same layout unless a stop's text needs more room. tests/layout/fitting_test.cpp compares the two.
#pragma once

#include "scene/scene.h"
#include "scene/views/view.h"

namespace lockstep::storyboard {

/// Of a comparison's width, for the headings beside its two pictures.
inline constexpr float kComparedHeadingShare = 0.25F;

struct Screen {
  scene::Rect bar;
  scene::Rect picture;
  scene::Rect side;       ///< the narration and the buttons
  scene::Rect buttons;    ///< at the bottom of `side`
  float text_px = 20;     ///< of the narration
  float picture_px = 22;  ///< at most
  float least_px = 14;    ///< of a picture's text
};

/// `larger_px` is added to the narration's size. In `portrait`, the narration is below the picture.
Screen screen_of(scene::Rect window, bool portrait, float larger_px = 0, float pixel_scale = 1);

/// For a stop's picture.
views::Look stop_look(const Screen& screen, const scene::TextMeasure& measure, i18n::Language language);
/// For either run of a comparison. They are one above the other in `picture`, at the right of their headings.
views::Look side_look(const Screen& screen, const scene::TextMeasure& measure, i18n::Language language);

}  // namespace lockstep::storyboard
