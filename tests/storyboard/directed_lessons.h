#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "course/lesson/reading.h"
#include "course/script/branch.h"
#include "scenario/reading.h"
#include "storyboard/board.h"
#include "storyboard/labels.h"
#include "support/catch.h"

namespace lockstep::storyboard_tests {

inline constexpr const char* kDirectedLessons[] = {"L03-five-steps", "L08-herd", "L04-ephemeral", "L18-gc-pause",
                                                   "L50-two-locks"};

inline nlohmann::json lesson_json(const std::string& name) {
  return nlohmann::json::parse(scenario::read_file(scenario::data_folder() + "/lessons/" + name + ".json").value());
}

inline nlohmann::json& step_in(nlohmann::json& lesson, const std::string& id) {
  nlohmann::json& steps = lesson.at("steps");
  size_t index = 0;
  while (steps.at(index).at("id") != id) ++index;
  return steps[index];
}

/// A lesson in English with its script, drawn at the size that it has in a window of 1366x768.
struct Staged {
  explicit Staged(const nlohmann::json& value)
      : lesson(course::lesson_from_json(value, "lesson.json").value()),
        script(course::compile_script(std::make_shared<const course::Lesson>(lesson))) {}

  size_t stop(const std::string& id) const {
    size_t index = 0;
    while (index < script.stops.size() && board.id(index) != id) ++index;
    REQUIRE(index < script.stops.size());
    return index;
  }

  const course::Lesson lesson;
  const course::Script script;
  const storyboard::Board board = {lesson, script, i18n::Language::kEn};
  const storyboard::EstimatedMeasure measure;
  const views::Look look = {&measure, {915, 718}, 21, i18n::Language::kEn};
};

/// The whole run in which the stop's second action replaces the lesson's own.
inline trace::Trace other_action(const Staged& staged, size_t stop) {
  script::Choice choice = staged.board.turn(stop)->choices[1];
  choice.outcomes.clear();  // An outcome would end the run.
  return script::play_choice(staged.board.run(stop).header().scenario, staged.script.stops[stop].at, choice)
      .value()
      .run;
}

}  // namespace lockstep::storyboard_tests
