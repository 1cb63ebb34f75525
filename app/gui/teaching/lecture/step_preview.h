// The picture of the step that the overview points at.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>

#include "course/lesson/script.h"
#include "gui/widgets/ui.h"
#include "scene/views/view.h"

namespace lockstep::gui {

/// A lesson with its simulated runs.
struct PreviewedLesson {
  explicit PreviewedLesson(const course::Lesson& copied);

  /// The stop that presents the step; nullopt if the step is not in the script.
  std::optional<size_t> stop_of(const course::StepPlace& step) const;
  /// The question whose answer the step shows or leads up to, if there is one.
  std::optional<course::StepPlace> answered_at(const course::StepPlace& step) const;

  std::shared_ptr<const course::Lesson> lesson;
  course::Script script;
};

/// Lays a picture out again only when its stop or its size changes.
class StepPreview {
 public:
  void draw(const Ui& ui, const std::shared_ptr<const PreviewedLesson>& lesson, size_t stop, scene::Rect rect);

 private:
  std::shared_ptr<const PreviewedLesson> lesson_;
  size_t stop_ = 0;
  views::Look look_;
  int font_generation_ = 0;
  scene::Scene scene_;
};

}  // namespace lockstep::gui
