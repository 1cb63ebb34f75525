#include "course/script/slider_setting.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "course/lesson/lesson.h"
#include "scenario/reading.h"
#include "scenario/value_json.h"

namespace lockstep::script {
namespace {

size_t nearest_position(const Slider& slider, const scenario::Value& value) {
  if (const auto* id = std::get_if<std::string>(&value)) {
    const size_t found = course::index_of(slider.cases, *id);
    if (found < slider.cases.size()) return found;
  }
  const auto* number = std::get_if<int64_t>(&value);
  const int64_t wanted = number != nullptr && slider.cases.empty() ? *number : slider.start;
  const int64_t distance = std::clamp(wanted, slider.from, slider.to) - slider.from;
  return std::min(static_cast<size_t>((distance + slider.step / 2) / slider.step), slider.positions() - 1);
}

}  // namespace

std::vector<scenario::Value> slider_values(const Slider& slider) {
  std::vector<scenario::Value> values;
  for (size_t position = 0; position < slider.positions(); ++position) {
    if (slider.cases.empty()) {
      values.emplace_back(slider.value_at(position));
    } else {
      values.emplace_back(slider.cases[position].id);
    }
  }
  return values;
}

SliderSetting setting_at(const Vary& vary, const std::vector<size_t>& positions) {
  SliderSetting setting;
  for (size_t index = 0; index < vary.sliders.size(); ++index)
    setting[vary.sliders[index].id] = slider_values(vary.sliders[index])[positions[index]];
  return setting;
}

std::vector<size_t> nearest_positions(const Vary& vary, const SliderSetting& setting) {
  std::vector<size_t> positions;
  positions.reserve(vary.sliders.size());
  for (const Slider& slider : vary.sliders) {
    const auto found = setting.find(slider.id);
    positions.push_back(nearest_position(slider, found == setting.end() ? scenario::Value() : found->second));
  }
  return positions;
}

nlohmann::json setting_to_json(const SliderSetting& setting) {
  nlohmann::json value = nlohmann::json::object();
  for (const auto& [slider, position] : setting) value[slider] = scenario::value_to_json(position);
  return value;
}

SliderSetting setting_from_json(const nlohmann::json& value) {
  SliderSetting setting;
  for (const auto& [slider, position] : value.items())
    setting[slider] = scenario::operand_of(position).value_or(scenario::Value());
  return setting;
}

}  // namespace lockstep::script
