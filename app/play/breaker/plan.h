// What "Find a way to break it" tries on a set-up, and in which order.
#pragma once

#include <cstdint>
#include <vector>

#include "i18n/messages.h"
#include "scenario/scenario.h"

namespace lockstep::play {

enum class TrialMethod : uint8_t {
  kExplore,  ///< the scenario's `faults`, in every order
  kPlay,     ///< its `steps`, once, up to its time limit
};

/// One kind of fault, and the scenario that tries it.
struct Trial {
  TrialMethod method = TrialMethod::kExplore;
  i18n::Key name;  ///< of the fault or the script, as an item of a list
  scenario::Scenario scenario;
  /// It may expose a bug in the clients, so it is worth trying even after a counterexample that any lock would have.
  bool looks_for_bug = false;
};

/// Ignores the scenario's own steps and faults. Clients are added or left out as each trial needs.
std::vector<Trial> plan_for(const scenario::Scenario& played);

/// Whether a client's job changes something in the database.
bool uses_database(const scenario::Scenario& played);

}  // namespace lockstep::play
