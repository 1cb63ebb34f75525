// Fixed fault scripts for what the explorer does not model, and which of their harms count.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "play/breaker/plan.h"
#include "trace/summary/harms.h"

namespace lockstep::play {

/// Whether the explorer covers a set-up's client faults.
enum class Explorer : uint8_t { kHelps, kRefuses };

/// The scripts that fit `setup`, starting with a run without faults. Each strikes the first holder during its work,
/// ends its outage, and leaves time to recover.
std::vector<Trial> fault_scripts_for(const scenario::Scenario& setup, Explorer explorer);

/// Whether a harm that the judge has found in a whole run of this script is a counterexample. A blockage that ends with
/// the script's outage is none. Nor are two holders behind a fence, where the data decides.
bool is_counterexample(const trace::Harm& harm, const scenario::Scenario& script);

/// The ZooKeeper server that leads at the start.
const std::string& first_leader_of(const scenario::Scenario& setup);

}  // namespace lockstep::play
