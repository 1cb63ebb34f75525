// The clients and servers that a fault names.
#pragma once

#include <string>
#include <vector>

#include "scenario/scenario.h"

namespace lockstep::explore {

/// The ids in a target: one process, both ends of a link, or the members of a partition.
std::vector<std::string> ids_in(const scenario::Scenario& scenario, const std::string& target);

bool names_server(const scenario::Scenario& scenario, const std::string& target);

/// Whether any allowed fault names this client.
bool is_fault_target(const scenario::Scenario& scenario, const std::string& client);

/// The links that a partition cuts, such as "A-zk1".
std::vector<std::string> links_across(const scenario::Scenario& scenario, const std::string& group);

/// Whether this server can crash, and the scenario allows a restart after each crash. The search assumes that it comes.
bool always_restarts(const scenario::Scenario& scenario, const std::string& server);

/// Whether this Redis replica may be promoted, and its master may crash. The search assumes that the promotion follows.
bool may_fail_over(const scenario::Scenario& scenario, const std::string& replica);

}  // namespace lockstep::explore
