// A chapter's figure: the picture of one step of a lesson. The lesson runs when the figure first becomes visible.
#pragma once

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>
#include <string>

#include "course/catalog/chapter.h"
#include "course/catalog/figure.h"
#include "course/lesson/lesson.h"
#include "gui/widgets/ui.h"

namespace lockstep::gui {

class FigureView {
 public:
  FigureView(const course::Chapter& chapter, const std::string& target, size_t number);

  static float height(const Ui& ui, float width);
  /// The text size of a picture on a page.
  static float picture_px(const Ui& ui) { return std::floor(1.2F * ui.px); }
  /// True if it was clicked.
  bool draw(const Ui& ui, scene::Rect rect, bool focused);

 private:
  void load();
  void draw_picture(const Ui& ui, scene::Rect rect);

  course::ChapterLink link_;
  std::string file_;
  std::string number_;
  std::optional<course::Figure> figure_;
  std::shared_ptr<const course::Lesson> directed_;  // nullptr: the figure is an automatic picture
  std::string error_;
  scene::Scene scene_;
  float text_width_ = 0;  // of a sample text when the scene was composed; changes when the fonts are rebuilt
};

}  // namespace lockstep::gui
