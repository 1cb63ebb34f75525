// What an oracle demands of a light.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep::oracles {

/// From the best to the worst.
enum class Truth : uint8_t {
  kFine,      ///< the light must not be red
  kDoubtful,  ///< something is amiss, and the design allows either color
  kBroken,    ///< the light must be red
};

/// The worst that an oracle has found.
struct Expectation {
  Truth truth = Truth::kFine;
  std::string reason = {};

  void raise(Truth found, const std::string& why) {
    if (found > truth) *this = {found, why};
  }
};

}  // namespace lockstep::oracles
