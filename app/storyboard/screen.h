// Where the parts of the lesson screen are. The window and `lockstep draw --storyboard` both use it.
#pragma once

#include "scene/scene.h"

namespace lockstep::storyboard {

struct Screen {
  scene::Rect bar;
  scene::Rect picture;
  scene::Rect side;       ///< the narration and the buttons
  scene::Rect buttons;    ///< at the bottom of `side`
  float text_px = 20;     ///< of the narration
  float picture_px = 22;  ///< at most
};

/// `larger_px` is added to the narration's size. In `portrait`, the narration is below the picture.
Screen screen_of(scene::Rect window, bool portrait, float larger_px = 0, float pixel_scale = 1);

}  // namespace lockstep::storyboard
