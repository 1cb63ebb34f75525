#include "migration/lesson_layout.h"

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>

#include "platform/data_folder.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"

namespace lockstep::migration {
namespace {

SliderLayout slider_layout_from_json(const nlohmann::json& value) {
  SliderLayout slider = {value.at("id"), {}};
  if (value.contains("cases")) {
    for (const nlohmann::json& id : value.at("cases")) slider.values.emplace_back(id.get<std::string>());
    return slider;
  }
  const auto last = value.at("to").get<int64_t>();
  const auto step = value.at("step").get<int64_t>();
  for (auto number = value.at("from").get<int64_t>(); number <= last; number += step)
    slider.values.emplace_back(number);
  return slider;
}

StepLayout step_layout_from_json(const nlohmann::json& value) {
  StepLayout step = {.question = value.value("question", "")};
  for (const nlohmann::json& answer : value.value("answers", nlohmann::json::array()))
    step.answers.push_back(scenario::operand_of(answer).value_or(scenario::Value()));
  step.options = value.value("options", std::vector<std::string>());
  step.shown = value.value("shown", step.options);
  for (const nlohmann::json& slider : value.value("sliders", nlohmann::json::array()))
    step.sliders.push_back(slider_layout_from_json(slider));
  return step;
}

LessonLayout lesson_layout_from_json(const nlohmann::json& value) {
  LessonLayout lesson = {.number = value.value("number", ""), .has_comparison = value.at("comparison")};
  value.at("script").get_to(lesson.script);
  value.at("runs").get_to(lesson.runs);
  for (const auto& [id, step] : value.at("steps").items()) lesson.steps[id] = step_layout_from_json(step);
  return lesson;
}

}  // namespace

const StepLayout& LessonLayout::step(const std::string& id) const {
  static const StepLayout kNoChoices;
  const auto found = steps.find(id);
  return found == steps.end() ? kNoChoices : found->second;
}

const std::map<std::string, LessonLayout>& layouts_in_0_5() {
  static const std::map<std::string, LessonLayout> kLayouts = [] {
    std::map<std::string, LessonLayout> layouts;
    const auto bytes = scenario::read_file(platform::data_folder() + "/assets/migration/course-0.5.0/steps.json");
    const nlohmann::json root = scenario::try_parse_json(bytes ? bytes.value() : "");
    if (!root.is_object()) return layouts;
    for (const auto& [id, lesson] : root.items()) layouts[id] = lesson_layout_from_json(lesson);
    return layouts;
  }();
  return kLayouts;
}

const LessonLayout* layout_in_0_5(const std::string& lesson_id) {
  const auto found = layouts_in_0_5().find(lesson_id);
  return found == layouts_in_0_5().end() ? nullptr : &found->second;
}

std::vector<std::string> steps_by_distance(const std::vector<std::string>& steps, const std::string& id) {
  const auto index = static_cast<size_t>(std::find(steps.begin(), steps.end(), id) - steps.begin());
  std::vector<std::string> nearest;
  if (index == steps.size()) return nearest;
  for (size_t distance = 1; distance < steps.size(); ++distance) {
    if (distance <= index) nearest.push_back(steps[index - distance]);
    if (index + distance < steps.size()) nearest.push_back(steps[index + distance]);
  }
  return nearest;
}

}  // namespace lockstep::migration
