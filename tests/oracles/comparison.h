// Compares the judge with the oracles.
#pragma once

#include <map>
#include <string>

#include "oracles/long_run.h"

namespace lockstep::oracles {

/// When each kind of disagreement first occurs.
using Disagreements = std::map<std::string, TimeUs>;

Disagreements compare(const LongRun& run, bool healthy);

/// The scenario without the members and elements that this kind of disagreement does not need.
Json reduced(Json scenario, const std::string& kind);

}  // namespace lockstep::oracles
