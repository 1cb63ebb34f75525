// Finds outside clients whose lock library ignores the run's lock nodes.
#pragma once

#include <optional>
#include <string_view>

#include "trace/summary/harms.h"

namespace lockstep::trace {

/// Whether a node of this name belongs to a library that does not queue behind the nodes of Lockstep's locks.
bool is_foreign_lock_node(std::string_view name);

/// The risk from the first such node in a lock that the run's clients use. Only real runs have outside clients.
std::optional<Harm> foreign_node_risk(const Trace& run, const Snapshot& now);

}  // namespace lockstep::trace
