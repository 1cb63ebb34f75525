#include "explore/fault_targets.h"

#include <algorithm>

namespace lockstep::explore {
namespace {

template <class Spec>
bool has_id(const std::vector<Spec>& specs, const std::string& id) {
  return std::any_of(specs.begin(), specs.end(), [&](const Spec& spec) { return spec.id == id; });
}

bool lists(const std::vector<std::string>& ids, const std::string& id) {
  return std::find(ids.begin(), ids.end(), id) != ids.end();
}

}  // namespace

std::vector<std::string> ids_in(const scenario::Scenario& scenario, const std::string& target) {
  const auto exists = [&](const std::string& id) {
    return has_id(scenario.clients, id) || has_id(scenario.servers, id) || id == scenario.resource.id;
  };
  if (target.empty()) return {};
  if (exists(target)) return {target};
  // Ids may contain "-", so every split is tried.
  for (size_t at = target.find_first_of("->"); at != std::string::npos; at = target.find_first_of("->", at + 1)) {
    std::vector<std::string> ends = {target.substr(0, at), target.substr(at + 1)};
    if (exists(ends[0]) && exists(ends[1])) return ends;
  }
  return scenario::members_of(target);
}

bool names_server(const scenario::Scenario& scenario, const std::string& target) {
  const std::vector<std::string> ids = ids_in(scenario, target);
  return std::any_of(ids.begin(), ids.end(), [&](const std::string& id) { return has_id(scenario.servers, id); });
}

bool always_restarts(const scenario::Scenario& scenario, const std::string& server) {
  int32_t crashes = 0;
  int32_t restarts = 0;
  for (const scenario::AllowedFault& fault : scenario.faults) {
    if (fault.target == server && fault.action == scenario::Action::kCrash) crashes += fault.at_most;
    if (fault.target == server && fault.action == scenario::Action::kRestart) restarts += fault.at_most;
  }
  return has_id(scenario.servers, server) && crashes > 0 && restarts >= crashes;
}

bool may_fail_over(const scenario::Scenario& scenario, const std::string& replica) {
  const auto allows = [&](scenario::Action action, const std::string& target) {
    return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&](const scenario::AllowedFault& fault) {
      return fault.action == action && fault.target == target && fault.at_most > 0;
    });
  };
  const bool has_mortal_master =
      std::any_of(scenario.servers.begin(), scenario.servers.end(), [&](const scenario::ServerSpec& server) {
        return server.id == replica && !server.replica_of.empty() &&
               allows(scenario::Action::kCrash, server.replica_of);
      });
  return has_mortal_master && (allows(scenario::Action::kPromote, replica) || allows(scenario::Action::kPromote, ""));
}

bool is_fault_target(const scenario::Scenario& scenario, const std::string& client) {
  return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&](const scenario::AllowedFault& fault) {
    return fault.target.contains(client) && lists(ids_in(scenario, fault.target), client);
  });
}

std::vector<std::string> links_across(const scenario::Scenario& scenario, const std::string& group) {
  const std::vector<std::string> inside = scenario::members_of(group);
  std::vector<std::string> links;
  const auto add = [&](const std::string& one, const std::string& other) {
    if (lists(inside, one) != lists(inside, other)) links.push_back(one + "-" + other);
  };
  for (size_t server = 0; server < scenario.servers.size(); ++server) {
    for (const scenario::ClientSpec& client : scenario.clients) add(client.id, scenario.servers[server].id);
    for (size_t peer = 0; peer < server; ++peer) add(scenario.servers[peer].id, scenario.servers[server].id);
  }
  return links;
}

}  // namespace lockstep::explore
