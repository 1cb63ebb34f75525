// Small pictures of the steps of lessons and sandbox runs.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>

#include "course/lesson/script.h"
#include "gui/model/panel.h"

namespace lockstep::editor {

/// Laying a picture out takes time, so a frame makes only a few.
class StepPictures {
 public:
  /// `step` is an index into lecture::slide_ids().
  void draw(const gui::Frame& frame, const std::shared_ptr<const course::Lesson>& lesson, size_t step, scene::Rect box);

 private:
  struct Pictured {
    std::shared_ptr<const course::Lesson> lesson = {};
    course::Script script = {};
    std::map<size_t, scene::Scene> steps = {};
  };

  std::map<std::string, Pictured> lessons_;  // by id and file
  int frame_ = -1;
  size_t made_ = 0;  // in that frame
};

}  // namespace lockstep::editor
