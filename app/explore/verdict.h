// The line that reports a property. It names each assumption that could hide a counterexample.
#pragma once

#include <string>
#include <vector>

#include "explore/coverage.h"
#include "explore/search.h"

namespace lockstep::explore {

/// The faults in a scenario's steps that its search does not inject, as "crash A, cut B-zk1".
struct UntriedSteps {
  std::string not_allowed;  ///< listing them in "faults" would explore them
  std::string not_modeled;  ///< they can only be played
};
UntriedSteps untried_steps(const scenario::Scenario& scenario);

/// Each text completes "assuming that". There are none for a finding with an example.
std::vector<Abstraction> conditions_of(const Finding& finding, const scenario::Scenario& scenario);
/// The property's sentence, followed by its conditions.
std::string verdict_line(const Finding& finding, const scenario::Scenario& scenario, i18n::Language language);

}  // namespace lockstep::explore
