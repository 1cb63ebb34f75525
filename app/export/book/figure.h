// A moment of a run on a page: its picture as an image, the clients' code, and the link to the app.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "export/book/page.h"
#include "scene/views/view.h"
#include "storyboard/stop.h"

namespace lockstep::book {

struct Moment {
  BookLesson& entry;
  std::optional<size_t> variant;
  int64_t event = trace::kNoEvent;
  std::string app_fields = {};  ///< where the app shows it: "lesson=L18&route=3", or "route=3" in an own lesson
  bool always_narrow = false;
  /// If set, draws a step's picture in place of the run's automatic one.
  std::function<views::Picture(const views::Look&)> picture = {};
};

struct Figure {
  Html image;
  Html tools;  ///< the clients' code and the link to the app
};

/// Also adds the image files.
Figure figure_of(const Page& page, const Moment& moment);
/// Draws a stop's figure, with a switch between a few positions if it has sliders. `name` is unique on the page.
Figure figure_of(const Page& page, Moment moment, const storyboard::Figure& figure, const std::string& name);
/// A complete figure element.
Html captioned_figure(const Page& page, const Moment& moment, const Html& caption);

/// nullopt for the empty id.
std::optional<size_t> variant_index(const course::Lesson& lesson, const std::string& id);

}  // namespace lockstep::book
