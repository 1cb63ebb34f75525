// Finds the cause of a failure from the client's packets and the server's tree, whichever case showed it.
#pragma once

#include "grade/rules.h"

namespace lockstep::diagnosis {

/// `second` claimed the lock after `first`. The finding names the one that is at fault.
grade::Finding explain_overlap(const grade::Testbed& bed, const grade::Contender& first,
                               const grade::Contender& second);
/// The fix for a client that is stuck or has given up; empty if the facts fit no known cause.
std::string_view fix_for_stop(const grade::Testbed& bed, const grade::Contender& one);
/// Its create was never answered, and it went on with this node of another client, which has the same prefix.
bool has_adopted(const grade::Contender& one, const std::string& node);
/// Its last request found that the node that it wanted to watch was gone.
bool missed_predecessor(const grade::Contender& one);
/// Its last request found the lock's parent node missing, or failed to create it because another client had.
bool failed_on_parent(const grade::Contender& one);

}  // namespace lockstep::diagnosis
