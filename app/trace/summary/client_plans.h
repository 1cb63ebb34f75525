// What the scenario says about each client, worked out once for the judge's checks.
#pragma once

#include <map>
#include <string>

#include "recipes/behavior.h"
#include "recipes/traits.h"
#include "scenario/scenario.h"

namespace lockstep::trace {

/// A client's recipe and job. It owns its values, because a scenario's clients move when one is added.
struct ClientPlan {
  recipes::Traits traits;      ///< without `commands`
  recipes::Behavior behavior;  ///< without `changes`
  recipes::JobPlan job;
  std::vector<std::string> changes;  ///< that it makes to a znode's data
  TimeUs session_timeout_us = 0;
  TimeUs reply_timeout_us = 0;
};

/// The plans of a scenario's clients. A client that is added during a run copies the scenario's last one.
class ClientPlans {
 public:
  explicit ClientPlans(const scenario::Scenario& scenario);

  const ClientPlan& of(const std::string& client) const;
  const std::map<std::string, ClientPlan>& all() const { return plans_; }

  template <class Test>
  bool any(const Test& test) const {
    for (const auto& [id, plan] : plans_) {
      if (test(plan)) return true;
    }
    return false;
  }

 private:
  std::map<std::string, ClientPlan> plans_;
  ClientPlan newcomer_;
};

}  // namespace lockstep::trace
