// Writes a condition's value. operand_of() in reading.h reads it.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "scenario/condition.h"

namespace lockstep::scenario {

nlohmann::json value_to_json(const Value& value);

}  // namespace lockstep::scenario
