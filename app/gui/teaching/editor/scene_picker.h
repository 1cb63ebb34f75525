// Offers what a plan can have besides text slides: lessons, checkpoints, sandbox runs and homework.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "course/assessment/homework_store.h"
#include "gui/study/page/lesson_pictures.h"
#include "gui/teaching/editor/editing.h"

namespace lockstep::editor {

/// Reads the user's folders when it is made. Its functions draw at the cursor.
class ScenePicker {
 public:
  ScenePicker();

  void draw_head(const Editing& editing);
  void draw_content(const Editing& editing, page::LessonPictures& pictures) const;

 private:
  enum class Source : uint8_t { kLessons, kCheckpoints, kRuns, kHomework };

  void draw_checkpoints(const Editing& editing) const;
  void draw_runs(const Editing& editing) const;
  void draw_assignments(const Editing& editing) const;

  Source source_ = Source::kLessons;
  std::vector<std::string> checkpoints_;  // ids of chapters
  std::vector<std::string> runs_;         // files
  std::vector<assessment::StoredAssignment> assignments_;
};

}  // namespace lockstep::editor
