// The passwords in the commands of a scenario's console clients. A scenario keeps them, and a trace does not.
#pragma once

#include "scenario/scenario.h"

namespace lockstep::scenario {

/// Different passwords get different masks ("***", "***2"), so the result runs as the original does, unless it
/// has_masked_hash().
Scenario with_masked_passwords(Scenario scenario);

/// Whether with_masked_passwords() would hide anything.
bool has_passwords(const Scenario& scenario);

/// Whether an ACL has lost its password hash, so that nobody can be granted access by it.
bool has_masked_hash(const Scenario& scenario);

}  // namespace lockstep::scenario
