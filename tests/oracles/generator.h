// Seeded scenarios with scripted faults, over every recipe and every bug in the schema.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

namespace lockstep::oracles {

using Json = nlohmann::json;

/// A value of an "x-bug" option other than the correct one.
struct Bug {
  std::string option;
  Json value;
};

std::vector<Bug> bugs_of(const std::string& recipe);

/// Whether the seed's scenario has no fault, no bug and no set-up that is unsafe in itself.
bool is_healthy(uint64_t seed);

/// Consecutive seeds go through the recipes in turn.
Json generate(uint64_t seed);

}  // namespace lockstep::oracles
