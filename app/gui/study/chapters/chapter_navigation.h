// Moving between chapters and the lessons, cards and examples that they link to.
#pragma once

#include <string>

#include "course/catalog/chapter.h"
#include "gui/model/chapter_links.h"
#include "gui/model/panel.h"

namespace lockstep::gui {

/// The chapter that the reader shows: the requested one, else the last one, unless another lesson was opened since.
const course::Chapter* select_chapter(const Frame& frame);
void follow_link(const Frame& frame, const course::Chapter& chapter, const std::string& target);

/// The 30-minute path, at the end of a lesson that was opened from it. nullptr otherwise.
const course::Chapter* path_to_return_to(const View& view, const Document& document, const course::Shelf& shelf);

/// If a chapter opened the document, draws a button back to it at the top of `rect`. Returns the rest of `rect`.
scene::Rect draw_chapter_return(const Frame& frame, scene::Rect rect);

}  // namespace lockstep::gui
