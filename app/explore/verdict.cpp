#include "explore/verdict.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "explore/applicability.h"
#include "explore/fault_targets.h"
#include "i18n/messages.h"
#include "scenario/actions.h"

namespace lockstep::explore {
namespace {

using scenario::Action;

/// The search undoes faults, releases locks and delivers messages by itself, but it restarts only what it may.
bool must_be_allowed(Action action) {
  if (action == Action::kRestart) return true;
  return !scenario::is_reverse(action) && action != Action::kRelease && action != Action::kDeliver;
}

bool is_allowed(const scenario::Scenario& scenario, const scenario::Intervention& action) {
  const bool hits_server =
      scenario::target_of(action.action) == scenario::TargetKind::kProcess && names_server(scenario, action.target);
  return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&](const scenario::AllowedFault& fault) {
    return fault.action == action.action && fault.at_most > 0 &&
           (fault.target.empty() ? !hits_server : fault.target == action.target);
  });
}

/// The names of the untried actions that match.
template <class Predicate>
std::string untried_steps_where(const scenario::Scenario& scenario, Predicate matches) {
  std::set<std::string> names;
  for (const scenario::Step& step : scenario.steps) {
    for (const scenario::Intervention& action : step.actions) {
      if (must_be_allowed(action.action) && !is_allowed(scenario, action) && matches(action))
        names.insert(name_of(action));
    }
  }
  std::string all;
  for (const std::string& name : names) all += (all.empty() ? "" : ", ") + name;
  return all;
}

}  // namespace

UntriedSteps untried_steps(const scenario::Scenario& scenario) {
  scenario::Scenario allowing = scope_of(scenario).scenario;
  allowing.servers = scenario.servers;
  const auto is_refused = [&](const scenario::Intervention& action) {
    if (scenario::target_of(action.action) == scenario::TargetKind::kResource) return true;  // No file can allow it.
    allowing.faults = {{.action = action.action, .target = action.target, .argument = action.argument}};
    return refusal_of(allowing).has_value();
  };
  return {.not_allowed = untried_steps_where(scenario, std::not_fn(is_refused)),
          .not_modeled = untried_steps_where(scenario, is_refused)};
}

std::vector<Abstraction> conditions_of(const Finding& finding, const scenario::Scenario& scenario) {
  const Property property = finding.property;
  if (finding.found || !is_applicable(property, scenario)) return {};
  const bool waits = property == Property::kNobodyStuck;
  const bool is_stale = property == Property::kNoDoubleWrite || kind_of(property) == Kind::kWorthKnowing;
  const bool needs_fault = property != Property::kNobodyFails;
  const std::pair<std::string_view, bool> limits[] = {
      {"explore.condition.no_lock", is_stale || property == Property::kOneHolder},
      {"explore.condition.znode_data", is_stale || property == Property::kNoLostChange},
      {"explore.condition.clock_tokens", is_stale},
      {"explore.condition.holders_release", waits},
      {"explore.condition.faults_end", waits},
      {"explore.condition.servers_restart", waits},
      {"explore.condition.failover", waits},
      {"explore.condition.late_requests", needs_fault},
      {"explore.condition.no_starvation", waits},
      {"explore.condition.ensemble", needs_fault},
      {"explore.condition.fast_network", true},
      {"explore.condition.fixed_guids", true},
      {"explore.condition.fewer_clients", true},
      {"explore.condition.fewer_rounds", true},
  };
  std::vector<Abstraction> conditions;
  const std::string untried = untried_steps_where(scenario, [](const scenario::Intervention&) { return true; });
  if (needs_fault && !untried.empty())
    conditions.push_back({"untried_steps", i18n::both("explore.condition.untried_steps", untried)});
  for (const Abstraction& one : abstractions_of(scenario)) {
    for (const auto& [key, applies] : limits) {
      if (applies && key.substr(key.rfind('.') + 1) == one.name) conditions.push_back({one.name, i18n::both(key)});
    }
  }
  return conditions;
}

std::string verdict_line(const Finding& finding, const scenario::Scenario& scenario, i18n::Language language) {
  std::string line(sentence(finding.property, language));
  i18n::Key joint = "explore.assuming";
  for (const Abstraction& one : conditions_of(finding, scenario))
    line = i18n::tr(language, std::exchange(joint, "explore.assuming_more"), line, one.text.in(language));
  return line;
}

}  // namespace lockstep::explore
