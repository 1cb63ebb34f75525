// Tells a client that gives up safely, or whose lock method does not wait, from one that fails.
#pragma once

#include "grade/rules.h"

namespace lockstep::grade {

/// Its lock method has just returned false or null, without a wait, a fault or an error of its own.
bool declined_at_once(const Testbed& bed, const Contender& one, TimeUs real_now_us);
/// It has just given up, and a held lock or its connection was in its way until then. `found` says that it gave up.
bool gave_up_while_blocked(const Testbed& bed, const Contender& one, const Finding& found);
/// The last lock node that it created is still there.
bool has_left_node(const Testbed& bed, const Contender& one);

}  // namespace lockstep::grade
