// Lets the learner drag through the past of a lesson's stop: along its timeline, or else along a thin bar.
#pragma once

#include "gui/model/panel.h"
#include "gui/widgets/scene_view.h"
#include "scene/views/view.h"

namespace lockstep::turns {

class TimeHandle {
 public:
  /// On top of the picture at `at`, which the pointer has touched in this way.
  void draw(const gui::Frame& frame, const views::Look& look, scene::Point at, const gui::SceneTouch& touch);

 private:
  bool is_dragged_ = false;
};

}  // namespace lockstep::turns
