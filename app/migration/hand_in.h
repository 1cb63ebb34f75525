// Converts the hand-ins of earlier releases.
#pragma once

#include <cstdint>

#include <nlohmann/json.hpp>

namespace lockstep::migration {

inline constexpr int64_t kHandInFormat = 2;

/// Requires JSON that fits the hand-in schema. Format 2 only added optional members, so only the version changes.
inline nlohmann::json current_hand_in(nlohmann::json hand_in) {
  hand_in["lockstep_hand_in"] = kHandInFormat;
  return hand_in;
}

}  // namespace lockstep::migration
