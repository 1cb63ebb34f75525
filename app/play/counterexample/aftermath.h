// What follows a counterexample whose damage is certain before it is visible.
#pragma once

#include <vector>

#include "explore/model.h"
#include "explore/properties.h"

namespace lockstep::play {

/// The transitions after `story` that end its faults and let every client run as far as it can. They inject no new
/// fault. Empty if the state that breaks `property` itself shows the damage, such as two holders.
std::vector<explore::Move> aftermath_of(const scenario::Scenario& scenario, explore::Property property,
                                        const std::vector<explore::Move>& story);

}  // namespace lockstep::play
