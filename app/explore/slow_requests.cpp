#include "explore/slow_requests.h"

#include <algorithm>
#include <initializer_list>
#include <variant>

#include "explore/disruption.h"
#include "explore/task_leases.h"
#include "recipes/behavior.h"
#include "recipes/redis_lease.h"
#include "recipes/traits.h"
#include "sim/effects.h"

namespace lockstep::explore {
namespace {

/// The least time between a running client's last request as a holder and the end of its session or lease.
TimeUs safety_margin(const scenario::ClientSpec& client) {
  if (const auto lease = recipes::traits_of(client.options).lease) {
    return lease->ttl_us - recipes::sure_for(lease->ttl_us);
  }
  // The library gives up after two thirds of the timeout. Half of the rest is left for its heartbeat's round trip.
  const TimeUs task_lease = task_lease_of(client);
  return (task_lease > 0 ? task_lease : client.session_timeout_us) / 6;
}

bool allows_any(const scenario::Scenario& scenario, std::initializer_list<scenario::Action> actions) {
  return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&](const scenario::AllowedFault& fault) {
    return fault.at_most > 0 && std::find(actions.begin(), actions.end(), fault.action) != actions.end();
  });
}

bool may_pause_any_client(const scenario::Scenario& scenario) {
  return std::any_of(scenario.faults.begin(), scenario.faults.end(), [](const scenario::AllowedFault& fault) {
    return fault.at_most > 0 && fault.action == scenario::Action::kPause && fault.target.empty();
  });
}

}  // namespace

bool has_slow_database(const scenario::Scenario& scenario) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(), [&](const scenario::ClientSpec& client) {
    return scenario.resource_link.max_us >= safety_margin(client);
  });
}

bool has_slow_network(const scenario::Scenario& scenario) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(), [&](const scenario::ClientSpec& client) {
    const TimeUs hop_us = scenario.link.max_us + scenario.step.max_us;
    const auto lease = recipes::traits_of(client.options).lease;
    if (!lease || !lease->no_watchdog) return hop_us >= safety_margin(client);
    // Without renewal, the delays add up. Each write may follow a read.
    const TimeUs writes = std::max<TimeUs>(1, std::ssize(client.job.writes));
    const TimeUs write_us = client.job.work_us + 4 * (scenario.resource_link.max_us + scenario.step.max_us);
    return write_us >= (recipes::sure_for(lease->ttl_us) - 4 * hop_us) / writes || hop_us >= safety_margin(client);
  });
}

std::vector<uint32_t> slow_links_of(const scenario::Scenario& scenario, const scenario::ClientSpec& client) {
  using scenario::Action;
  const recipes::Traits traits = recipes::traits_of(client.options);
  const bool is_told_to_stop = allows_any(scenario, {Action::kRelease, Action::kCancel});
  std::vector<uint32_t> links;
  if (!scenario::uses_redis(scenario) && mishandles_disconnects(client) &&
      (is_told_to_stop || recipes::behavior_of(client.options).acquire_timeout_us > 0)) {
    links.push_back(kLinkToServer);
  }
  // For a client that only watches data, a pause before the write has the same effect as a slow write.
  const bool follows = traits.follows && !may_pause_any_client(scenario);
  // Other holders keep the lock until the database has replied, or until a timeout.
  const bool stops_early = is_told_to_stop || allows_any(scenario, {Action::kExpire, Action::kRestart}) || follows ||
                           traits.elects || client.job.resend_us > 0;
  if (stops_early || has_slow_database(scenario)) links.push_back(kLinkToDatabase);
  return links;
}

uint32_t index_of_link(const sim::World& world, uint32_t client, uint32_t link) {
  const bool to_database = link >= kLinkToDatabase;
  return (to_database ? sim::link_to_resource(world, client) : sim::link_to_server(world, client, 0)) + link % 2;
}

bool sends_next(const sim::World& world, uint32_t client, uint32_t link) {
  const sim::Link& outbound = world.links[index_of_link(world, client, link)];
  if (sim::due_of(world, sim::Mover::kLine, client) == sim::kNever) return false;
  if (!outbound.is_idle()) return false;
  recipes::Recipe recipe = world.processes[client].recipe;
  recipes::Outputs outputs;
  recipes::handle(recipe, recipes::NextLine{}, 0, outputs);
  const bool sends = std::any_of(outputs.begin(), outputs.end(), [&](const recipes::Output& output) {
    if (link == kLinkToServer) return std::holds_alternative<recipes::SendRequest>(output);
    return std::holds_alternative<recipes::SendToResource>(output) || std::holds_alternative<recipes::SendTask>(output);
  });
  return sends && (link == kLinkToDatabase || has_idle_connection(world, client));
}

}  // namespace lockstep::explore
