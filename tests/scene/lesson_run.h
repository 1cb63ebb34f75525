// Plays a lesson's scenario, and composes its stage as the window does.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>

#include "course/catalog/shelf.h"
#include "course/lesson/reading.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scene/stage/stage.h"
#include "scene/toys.h"
#include "support/catch.h"

namespace lockstep::scene {

using LessonPtr = std::shared_ptr<const course::Lesson>;

inline const std::map<std::string, LessonPtr>& lessons_by_id() {
  static const std::map<std::string, LessonPtr> lessons = [] {
    std::map<std::string, LessonPtr> loaded;
    const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
    for (const std::string& file : files.value()) {
      const auto lesson = std::make_shared<const course::Lesson>(course::load_lesson(file).value());
      loaded[lesson->id] = lesson;
    }
    return loaded;
  }();
  return lessons;
}

struct StageOptions {
  std::string focus = {};
  std::string chosen = {};
  Size size = {980, 440};
  float font_px = 14;
  trace::Language language = trace::Language::kEn;
  HiddenParts hidden = {};
};

class LessonRun {
 public:
  explicit LessonRun(const std::string& id, const std::string& variant = {})
      : trace_(play::play_to_end(*course::scenario_of({.lesson = id, .variant = variant}, *lessons_by_id().at(id)))) {}

  const trace::Trace& trace() const { return trace_; }

  /// The first event after which `holds` is true of the snapshot.
  template <class Predicate>
  int64_t first(Predicate holds) const {
    trace::Cursor cursor(trace_);
    for (int64_t i = 0; i < trace_.size(); ++i) {
      cursor.seek(i);
      if (trace_.ends_moment(i) && holds(cursor.snapshot())) return i;
    }
    FAIL("the run never gets there");
    return 0;
  }

  /// The stage as the window shows it: with the text enlarged to fill the room.
  Scene stage(int64_t index, const StageOptions& options) const {
    const trace::Snapshot snapshot = trace_.snapshot(index);
    const trace::Event event = trace_.event(std::max<int64_t>(index, 0));
    const toys::PlainMeasure measure;
    StageInput input = {.snapshot = snapshot,
                        .scenario = trace_.header().scenario,
                        .measure = measure,
                        .size = options.size,
                        .font_px = options.font_px,
                        .language = options.language,
                        .chosen = options.chosen,
                        .event = index < 0 ? nullptr : &event,
                        .hidden = options.hidden,
                        .focus = options.focus,
                        .history = &trace_};
    input.font_px = filling_font(input, 1.5F * options.font_px);
    return compose_stage(input);
  }

 private:
  trace::Trace trace_;
};

template <class Shaped, class Predicate>
int64_t count_shapes(const Scene& scene, Predicate matches) {
  return std::count_if(scene.shapes.begin(), scene.shapes.end(), [&](const Shape& shape) {
    const Shaped* shaped = std::get_if<Shaped>(&shape);
    return shaped != nullptr && matches(*shaped);
  });
}

inline int64_t count_texts(const Scene& scene, const std::string& words) {
  return count_shapes<Text>(scene, [&](const Text& text) { return text.text == words; });
}

}  // namespace lockstep::scene
