// How files name the positions of a step's sliders, so that they keep their meaning when the lesson is edited.
#pragma once

#include <cstddef>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "course/script/direction.h"

namespace lockstep::script {

/// By slider id: a number in the unit of the lesson's file, or the id of a case.
using SliderSetting = std::map<std::string, scenario::Value>;

/// What a setting calls each of the slider's positions.
std::vector<scenario::Value> slider_values(const Slider& slider);

/// `positions` has one entry for each slider.
SliderSetting setting_at(const Vary& vary, const std::vector<size_t>& positions);

/// One position for each slider. A number that the slider does not have gives the nearest position. Without a value,
/// or with an unknown case, the slider stays at its start.
std::vector<size_t> nearest_positions(const Vary& vary, const SliderSetting& setting);

nlohmann::json setting_to_json(const SliderSetting& setting);
SliderSetting setting_from_json(const nlohmann::json& value);

}  // namespace lockstep::script
