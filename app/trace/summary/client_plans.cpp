#include "trace/summary/client_plans.h"

namespace lockstep::trace {

ClientPlans::ClientPlans(const scenario::Scenario& scenario) {
  for (const scenario::ClientSpec& spec : scenario.clients) {
    newcomer_ = {.traits = recipes::traits_of(spec.options),
                 .behavior = recipes::behavior_of(spec.options),
                 .job = spec.job,
                 .changes = {},
                 .session_timeout_us = spec.session_timeout_us,
                 .reply_timeout_us = spec.reply_timeout_us};
    newcomer_.changes.assign(newcomer_.behavior.changes.begin(), newcomer_.behavior.changes.end());
    newcomer_.behavior.changes = {};
    newcomer_.traits.commands = {};
    plans_[spec.id] = newcomer_;
  }
}

const ClientPlan& ClientPlans::of(const std::string& client) const {
  const auto found = plans_.find(client);
  return found == plans_.end() ? newcomer_ : found->second;
}

}  // namespace lockstep::trace
