// The home page's picture of what a learner does on the 30-minute path.
#pragma once

#include <memory>
#include <optional>

#include "gui/panels/panel.h"
#include "storyboard/board.h"

namespace lockstep::gui {

class PathPreview {
 public:
  /// The first act of this lesson, with its buttons. Empty if the lesson has none.
  const scene::Scene& scene(const Frame& frame, const std::string& lesson_file, float width);

 private:
  void compose(const views::Look& look);

  std::shared_ptr<const course::Lesson> lesson_;
  std::optional<course::Script> script_;  // has no stops if the lesson cannot be read
  views::Look look_;
  int font_generation_ = 0;
  scene::Scene scene_;
};

}  // namespace lockstep::gui
