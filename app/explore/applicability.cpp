#include "explore/applicability.h"

#include <algorithm>

#include "recipes/traits.h"

namespace lockstep::explore {

bool is_applicable(Property property, const scenario::Scenario& scenario) {
  const auto can_write_stale = [](const scenario::ClientSpec& client) {
    const recipes::Traits traits = recipes::traits_of(client.options);
    return traits.follows || (traits.contends && !client.job.writes.empty() && !client.job.until_told);
  };
  switch (property) {
    case Property::kOneHolder:
    case Property::kNobodyStuck:
    case Property::kNobodyFails: return scenario::has_lock(scenario);
    case Property::kWriteUnderWork:
      if (!scenario::has_lock(scenario)) return false;
      [[fallthrough]];
    case Property::kNoDoubleWrite:
    case Property::kWriteWithoutLock:
      return std::any_of(scenario.clients.begin(), scenario.clients.end(), can_write_stale);
    default: return true;
  }
}

}  // namespace lockstep::explore
