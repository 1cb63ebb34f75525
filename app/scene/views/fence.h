// The gate in front of the resource, and the comparison of tokens that it has made.
#pragma once

#include "scene/views/content.h"

namespace lockstep::views {

/// Sets the stage's gate, and says in its first store what the gate does. `compared` is the write whose verdict it
/// explains, and may be null.
void add_fence(const Sheet& sheet, const trace::LedgerRow* compared, Stage& stage);

}  // namespace lockstep::views
