// Which of the reported properties have something to check in a scenario.
#pragma once

#include "explore/properties.h"

namespace lockstep::explore {

/// False if no client does what the property is about, so that it cannot be violated.
bool is_applicable(Property property, const scenario::Scenario& scenario);

}  // namespace lockstep::explore
