// Where the parts of a route's comparison are, and how large their text is.
#pragma once

#include "gui/route/route_comparison.h"

namespace lockstep::gui {

/// The rectangles of the left side, and those that span the window.
struct ComparisonLayout {
  Ui ui;  ///< for the runs' titles and the buttons
  Ui outcome_ui;
  Ui summary_ui;
  Style outcome_style = kTitleText;
  scene::Rect heading = {};
  scene::Rect stage = {};
  scene::Rect summary = {};
  scene::Rect buttons = {};  ///< empty: they follow the summary
  scene::Point offset = {};  ///< of the right side, which in portrait is below the left one
  scene::Rect tabs = {};     ///< choose the side, if there is room for only one
};

bool shows_one_side(const View& view);
/// Requires comparison_is_open().
ComparisonLayout comparison_layout(const Ui& window_ui, const Models& models, const course::Lesson& lesson,
                                   scene::Size window, const View& view);

}  // namespace lockstep::gui
