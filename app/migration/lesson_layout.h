// The order of a lesson's steps, options and slider values. Files up to version 0.5.0 refer to these by position.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "scenario/condition.h"

namespace lockstep::migration {

struct SliderLayout {
  std::string id;
  std::vector<scenario::Value> values;  ///< by position: a number, or the id of a case
};

/// What the learner can choose at a step. The lists are in the order of the lesson's file, except `shown`.
struct StepLayout {
  std::string question = {};                  ///< its id; empty if the step asks nothing
  std::vector<scenario::Value> answers = {};  ///< the values of the question's options
  std::vector<std::string> options = {};      ///< the ids of an act's or a pick's options, if any has an outcome
  std::vector<std::string> shown = {};        ///< `options` as a slide numbers them; empty for one without an outcome
  std::vector<SliderLayout> sliders = {};
};

struct LessonLayout {
  std::string number = {};               ///< in the course, such as "6.1"
  std::vector<std::string> script = {};  ///< the ids of its steps; the presenter counts them from 1
  bool has_comparison = false;           ///< it follows the script as one more slide
  std::map<std::string, std::vector<std::string>> runs = {};  ///< the step ids by variant; "" is the base run
  std::map<std::string, StepLayout> steps = {};               ///< by id

  /// Empty for an unknown id, and for a step that offers no choice.
  const StepLayout& step(const std::string& id) const;
};

/// The built-in lessons and code reviews of version 0.5.0, by id.
const std::map<std::string, LessonLayout>& layouts_in_0_5();
/// nullptr if version 0.5.0 had no such lesson.
const LessonLayout* layout_in_0_5(const std::string& lesson_id);

/// The other entries of `steps`, the nearest to `id` first, and of two the earlier one. Empty if `id` is not among them.
std::vector<std::string> steps_by_distance(const std::vector<std::string>& steps, const std::string& id);

}  // namespace lockstep::migration
