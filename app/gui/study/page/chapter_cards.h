// What a chapter consists of: a card for each lesson, and tiles for its text, exercise and checkpoint.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "course/catalog/chapter.h"
#include "gui/study/page/lesson_pictures.h"
#include "gui/study/page/links.h"

namespace lockstep::page {

/// Draws at Dear ImGui's cursor. Lives for one frame.
struct ChapterCards {
  const gui::Frame& frame;
  const course::Chapter& chapter;
  Links& links;
  LessonPictures& pictures;
  bool is_brief = false;  ///< leaves out the lessons' objectives, which are loaded after the home page is shown

  /// A card's item id is `id_prefix` and the lesson's id.
  void draw_lessons(std::span<const std::string> lessons, const std::string& id_prefix) const;
  /// Their item ids are `id_prefix` and "read", "exercise/stage-1" or "checkpoint".
  void draw_tiles(const std::string& id_prefix) const;
};

/// Tiles for what to do after the course. Their item ids are `id_prefix` and "grade", "drills" or "reviews".
std::vector<Link> practice_tiles(const gui::Frame& frame, const std::string& id_prefix);

/// Every lesson of the 30-minute path is a core lesson.
std::span<const std::string> core_lessons(const course::Chapter& chapter);

}  // namespace lockstep::page
