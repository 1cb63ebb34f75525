// A Java listing with line numbers, marks and the lines that a fix adds or removes.
#pragma once

#include <map>
#include <optional>
#include <span>

#include "course/review/review.h"
#include "gui/widgets/ui.h"
#include "storyboard/stop.h"

namespace lockstep::gui {

using LineMark = storyboard::LineMark;

struct ListingSpec {
  std::span<const course::ListingLine> lines;
  std::map<size_t, LineMark> marks = {};  ///< by line number
  float width = 0;
  bool selectable = false;
  size_t scroll_to = 0;                  ///< the number of a line to bring into view
  scene::Role added = scene::Role::kOk;  ///< the color of the lines that a fix adds
};

/// The size at which no line wraps.
scene::Size listing_size(const Ui& ui, std::span<const course::ListingLine> lines);

/// Draws at Dear ImGui's cursor and moves it below. Returns the number of the line that was clicked.
std::optional<size_t> draw_listing(const Ui& ui, const ListingSpec& spec);

struct Frame;
/// The same in the middle of `rect`, which is a window that scrolls, with the largest text that fits.
std::optional<size_t> draw_fitted_listing(const Frame& frame, const storyboard::Listing& listing, scene::Rect rect,
                                          size_t scroll_to = 0);

}  // namespace lockstep::gui
