// Draws a step's picture, and turns clicks and drags in it into commands.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "gui/model/panel.h"
#include "gui/player/turns/time_handle.h"
#include "gui/widgets/scene_view.h"
#include "scene/views/view.h"

namespace lockstep::turns {

class PictureView {
 public:
  /// In a pane of its own, in Details.
  void draw(const gui::Frame& frame, scene::Rect rect);
  /// In the current pane.
  void draw_in(const gui::Frame& frame, const views::Look& look, scene::Point at);

 private:
  void select_client(const gui::Frame& frame, const gui::SceneTouch& touch);
  void draw_selection(const gui::Frame& frame, const scene::Scene& picture, scene::Point at) const;
  void drag(const gui::Frame& frame, const scene::Scene& picture, const gui::SceneTouch& touch);

  TimeHandle time_handle_;
  std::optional<size_t> dragged_;  // a slider
  std::string clicked_client_;     // has a ring, unlike one that a step has selected
};

}  // namespace lockstep::turns
