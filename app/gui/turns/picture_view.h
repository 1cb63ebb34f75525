// Draws a step's picture, and turns clicks and drags in it into commands.
#pragma once

#include <cstddef>
#include <optional>

#include "gui/panels/panel.h"
#include "gui/widgets/scene_view.h"

namespace lockstep::turns {

class PictureView {
 public:
  void draw(const gui::Frame& frame, scene::Rect rect);

 private:
  void drag(const gui::Frame& frame, const scene::Scene& picture, const gui::SceneTouch& touch);

  std::optional<size_t> dragged_;  // a slider
};

}  // namespace lockstep::turns
