#include "scenario/checks.h"

#include <algorithm>
#include <map>

#include "i18n/messages.h"
#include "recipes/passwords.h"
#include "recipes/paths.h"
#include "recipes/queue.h"
#include "recipes/traits.h"
#include "scenario/names.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::scenario {
namespace {

constexpr size_t kServersMax = 7;
/// Every client keeps a copy of the path, and every parent in it becomes a znode.
/// Two ids of 32 four-byte characters, and a separator.
constexpr size_t kLinkBytesMax = 257;

const ClientSpec* client_named(const Scenario& scenario, const std::string& id) {
  for (const ClientSpec& client : scenario.clients) {
    if (client.id == id) return &client;
  }
  return nullptr;
}

bool is_server(const Scenario& scenario, const std::string& id) {
  return std::any_of(scenario.servers.begin(), scenario.servers.end(),
                     [&](const ServerSpec& server) { return server.id == id; });
}

void check_ids(const Draft& draft, std::vector<Problem>& problems) {
  const Scenario& scenario = draft.scenario;
  std::map<std::string, std::string> owners;  // who has an id: all of them become lanes of one trace
  const auto claim = [&](const std::string& id, const std::string& owner, const Place& place) {
    const auto [at, fresh] = owners.emplace(id, owner);
    if (!fresh)
      problems.push_back(
          place.problem(i18n::diagnostic("error.scenario.duplicate_id", id, i18n::diagnostic(at->second))));
  };
  // The resource has its usual id even where the file does not speak of it; then others are to choose another.
  const bool usual = scenario.resource.id == ResourceSpec{}.id;
  const auto claim_resource = [&] {
    claim(scenario.resource.id, "error.scenario.owner.resource", draft.place.at("resource").at("id"));
  };
  if (usual) claim_resource();
  for (size_t i = 0; i < scenario.servers.size(); ++i) {
    claim(scenario.servers[i].id, "error.scenario.owner.server", draft.place.at("servers").at(i));
  }
  if (!usual) claim_resource();
  for (size_t i = 0; i < scenario.clients.size(); ++i) {
    claim(scenario.clients[i].id, "error.scenario.owner.client", draft.client_places[i].id);
  }
}

void check_servers(const Draft& draft, std::vector<Problem>& problems) {
  const size_t count = draft.scenario.servers.size();
  if (count > kServersMax) {
    problems.push_back(
        draft.place.at("servers").problem(i18n::diagnostic("error.scenario.too_many_servers", count, kServersMax)));
  }
  const auto& servers = draft.scenario.servers;
  if (std::all_of(servers.begin(), servers.end(), [](const ServerSpec& one) { return one.observer; })) {
    problems.push_back(draft.place.at("servers").problem(i18n::diagnostic("error.scenario.only_observers")));
  }
}

/// Clients meet either in ZooKeeper or in Redis, and what their servers are follows from it.
void check_redis(const Draft& draft, std::vector<Problem>& problems) {
  const Scenario& scenario = draft.scenario;
  const bool redis = uses_redis(scenario);
  for (size_t i = 0; i < scenario.clients.size(); ++i) {
    if (recipes::speaks_redis(scenario.clients[i].options) == redis) continue;
    problems.push_back(draft.client_places[i].whole.problem(i18n::diagnostic("error.scenario.mixed_backends")));
  }
  for (size_t i = 0; i < scenario.servers.size(); ++i) {
    const ServerSpec& server = scenario.servers[i];
    const Place place = draft.place.at("servers").at(i);
    if (redis && server.observer)
      problems.push_back(place.at("observer").problem(i18n::diagnostic("error.scenario.redis_observer")));
    if (server.replica_of.empty()) continue;
    const auto master = std::find_if(scenario.servers.begin(), scenario.servers.end(),
                                     [&](const ServerSpec& one) { return one.id == server.replica_of; });
    const bool good = master != scenario.servers.end() && master->replica_of.empty() && master->id != server.id;
    if (!redis) {
      problems.push_back(place.at("replica_of").problem(i18n::diagnostic("error.scenario.zookeeper_replica")));
    } else if (!good) {
      problems.push_back(
          place.at("replica_of").problem(i18n::diagnostic("error.scenario.not_master", server.replica_of)));
    }
  }
}

bool uses_semaphore(const ClientSpec& client) { return recipes::traits_of(client.options).counts_permits; }

bool uses_single_node(const ClientSpec& client) { return recipes::traits_of(client.options).single_node; }

/// Permits are in the data of the node at which clients queue, and nobody else can queue there.
void check_semaphores(const Draft& draft, std::vector<Problem>& problems) {
  const Scenario& scenario = draft.scenario;
  const std::vector<ClientSpec>& clients = scenario.clients;
  if (std::none_of(clients.begin(), clients.end(), uses_semaphore)) return;
  if (!recipes::counts_permits(scenario.lock_data)) {
    problems.push_back(
        draft.place.at("lock_data").problem(i18n::diagnostic("error.scenario.permit_count", scenario.lock_data)));
  }
  const auto other = std::find_if(clients.begin(), clients.end(), [](const ClientSpec& client) {
    const recipes::Traits traits = recipes::traits_of(client.options);
    return !traits.counts_permits && (traits.contends || traits.follows || traits.needs_tasks);
  });
  if (other == clients.end()) return;
  problems.push_back(draft.client_places[static_cast<size_t>(other - clients.begin())].whole.problem(
      i18n::diagnostic("error.scenario.lock_and_semaphore")));
}

/// A single-node lock and a queue at the same path would not exclude each other.
void check_single_node_locks(const Draft& draft, std::vector<Problem>& problems) {
  const std::vector<ClientSpec>& clients = draft.scenario.clients;
  if (std::none_of(clients.begin(), clients.end(), uses_single_node)) return;
  const auto other = std::find_if(clients.begin(), clients.end(), [](const ClientSpec& client) {
    return contends(client) && !uses_single_node(client);
  });
  if (other == clients.end()) return;
  problems.push_back(draft.client_places[static_cast<size_t>(other - clients.begin())].whole.problem(
      i18n::diagnostic("error.scenario.mixed_recipes")));
}

void check_commands(const Draft& draft, std::vector<Problem>& problems) {
  const std::vector<ClientSpec>& clients = draft.scenario.clients;
  for (size_t i = 0; i < clients.size(); ++i) {
    const auto commands = recipes::traits_of(clients[i].options).commands;
    for (size_t k = 0; k < commands.size(); ++k) {
      const std::string fault = recipes::fault_of(commands[k]);
      if (fault.empty()) continue;
      problems.push_back(draft.client_places[i]
                             .whole.at("options")
                             .at("commands")
                             .at(k)
                             .problem(i18n::diagnostic("error.scenario.console_command",
                                                       recipes::masked_command(commands[k]), fault)));
    }
  }
}

void check_tasks(const Draft& draft, std::vector<Problem>& problems) {
  const Scenario& scenario = draft.scenario;
  const std::vector<std::string>& tasks = scenario.resource.tasks;
  const Place place = draft.place.at("resource").at("tasks");
  for (size_t i = 0; i < tasks.size(); ++i) {
    if (std::find(tasks.begin(), tasks.begin() + static_cast<std::ptrdiff_t>(i), tasks[i]) ==
        tasks.begin() + static_cast<std::ptrdiff_t>(i))
      continue;
    problems.push_back(place.at(i).problem(i18n::diagnostic("error.scenario.duplicate_task", tasks[i])));
  }
  for (size_t i = 0; tasks.empty() && i < scenario.clients.size(); ++i) {
    const ClientSpec& client = scenario.clients[i];
    if (!recipes::traits_of(client.options).needs_tasks) continue;
    problems.push_back(place.problem(i18n::diagnostic("error.scenario.no_tasks", recipes::name_of(client.options))));
    break;
  }
}

void check_server_action(const Scenario& scenario, const Intervention& intervention, const Place& place,
                         std::vector<Problem>& problems) {
  if (!uses_redis(scenario)) {
    problems.push_back(place.problem(i18n::diagnostic("error.scenario.redis_only", name_of(intervention))));
  } else if (!is_server(scenario, intervention.target)) {
    problems.push_back(place.problem(
        i18n::diagnostic("error.scenario.unknown_server", intervention.target, some_of(ids_of(scenario.servers)))));
  }
  constexpr size_t kDigitsMax = 9;
  const std::string& by = intervention.argument;
  const std::string digits = by.substr(by.starts_with('-') ? 1 : 0);
  const bool number =
      !digits.empty() && digits.size() <= kDigitsMax && digits.find_first_not_of("0123456789") == digits.npos;
  if (intervention.action == Action::kJump && !number) {
    problems.push_back(place.problem(i18n::diagnostic("error.scenario.duration", by)));
  }
}

/// The server that each client tries first.
void check_first_servers(const Draft& draft, std::vector<Problem>& problems) {
  for (size_t i = 0; i < draft.scenario.clients.size(); ++i) {
    const std::string& server = draft.scenario.clients[i].server;
    if (server.empty() || is_server(draft.scenario, server)) continue;
    problems.push_back(draft.client_places[i].whole.at("server").problem(
        i18n::diagnostic("error.scenario.unknown_server", server, some_of(ids_of(draft.scenario.servers)))));
  }
}

void check_latency(const Latency& latency, const Place& place, std::vector<Problem>& problems) {
  if (latency.min_us <= latency.max_us) return;
  problems.push_back(place.problem(i18n::diagnostic("error.scenario.reversed_range")));
}

bool is_client_or_say(const Scenario& scenario, const std::string& id, const Place& place,
                      std::vector<Problem>& problems) {
  if (client_named(scenario, id) != nullptr) return true;
  problems.push_back(
      place.problem(i18n::diagnostic("error.scenario.unknown_client", id, some_of(ids_of(scenario.clients)))));
  return false;
}

/// Says it if `id` is neither a client nor a server.
void check_process(const Scenario& scenario, const std::string& id, const Place& place,
                   std::vector<Problem>& problems) {
  if (client_named(scenario, id) != nullptr || is_server(scenario, id)) return;
  problems.push_back(place.problem(i18n::diagnostic(
      "error.scenario.unknown_process", id, some_of(ids_of(scenario.clients)), some_of(ids_of(scenario.servers)))));
}

void check_group(const Scenario& scenario, const std::string& group, const Place& place,
                 std::vector<Problem>& problems) {
  for (const std::string& id : members_of(group)) check_process(scenario, id, place, problems);
}

/// "A>zk1", "db>A" or, if both ways may be meant, "A-zk1": a client at one end, a server or the resource at the
/// other; or two servers.
bool is_link(const Scenario& scenario, const Intervention& intervention) {
  const std::string& target = intervention.target;
  const bool both_ways = intervention.action == Action::kCut || intervention.action == Action::kHeal;
  if (intervention.action == Action::kHeal && target == kAllLinks) return true;
  if (target.size() > kLinkBytesMax) return false;
  const auto far = [&](const std::string& id) { return is_server(scenario, id) || id == scenario.resource.id; };
  for (size_t i = 1; i + 1 < target.size(); ++i) {  // Ids may hold "-" too.
    if (target[i] != '>' && !(target[i] == '-' && both_ways)) continue;
    const std::string from = target.substr(0, i);
    const std::string to = target.substr(i + 1);
    if (client_named(scenario, from) != nullptr && far(to)) return true;
    if (client_named(scenario, to) != nullptr && far(from)) return true;
    if (is_server(scenario, from) && is_server(scenario, to) && from != to) return true;
  }
  return false;
}

void check_link(const Scenario& scenario, const Intervention& intervention, const Place& place,
                std::vector<Problem>& problems) {
  if (is_link(scenario, intervention)) return;
  const std::string client = scenario.clients.front().id;
  const bool both_ways = intervention.action == Action::kCut || intervention.action == Action::kHeal;
  const std::string& server = scenario.servers.front().id;
  std::string expected = "\"" + client + ">" + scenario.resource.id + "\"";
  if (scenario.servers.size() > 1) expected += ", \"" + server + ">" + scenario.servers[1].id + "\"";
  if (both_ways) expected += i18n::diagnostic("error.scenario.example_two_way_link", client, server);
  if (!both_ways) expected += i18n::diagnostic("error.scenario.example_reverse_link", server, client);
  problems.push_back(place.problem(i18n::diagnostic("error.scenario.unknown_link", intervention.target, expected)));
}

void check_rule(const Scenario& scenario, const Intervention& intervention, const Place& place,
                std::vector<Problem>& problems) {
  if (intervention.target != scenario.resource.id) {
    problems.push_back(
        place.problem(i18n::diagnostic("error.scenario.unknown_resource", intervention.target, scenario.resource.id)));
  }
  if (intervention.action == Action::kForce) {
    if (intervention.argument != "accept" && intervention.argument != "reject")
      problems.push_back(place.problem(i18n::diagnostic("error.scenario.verdict", intervention.argument)));
    return;
  }
  RegisterRule rule = {};
  if (value_of(kRules, intervention.argument, rule)) return;
  problems.push_back(place.problem(i18n::diagnostic("error.scenario.rule", intervention.argument)));
}

void check_new_client(const Scenario& scenario, const std::string& id, const Place& place,
                      std::vector<Problem>& problems) {
  const bool taken = client_named(scenario, id) != nullptr || is_server(scenario, id) || id == scenario.resource.id;
  if (taken) problems.push_back(place.problem(i18n::diagnostic("error.scenario.new_client_id", id)));
  const bool plain =
      id.size() <= 32 && std::all_of(id.begin(), id.end(), [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
      });
  if (!plain) problems.push_back(place.problem(i18n::diagnostic("error.scenario.invalid_id", id)));
}

void check_steps(const Draft& draft, std::vector<Problem>& problems) {
  for (size_t i = 0; i < draft.scenario.steps.size(); ++i) {
    const Step& step = draft.scenario.steps[i];
    const Place place = draft.place.at("steps").at(i);
    append_problems(problems, check_line(draft.scenario, step, place.at("at_line")));
    for (size_t k = 0; k < step.actions.size(); ++k) {
      append_problems(problems, check_intervention(draft.scenario, step.actions[k], place.at("do").at(k)));
    }
  }
}

/// Clients that steps add count too.
void check_count(const Draft& draft, std::vector<Problem>& problems) {
  size_t count = draft.scenario.clients.size();
  for (const Step& step : draft.scenario.steps) {
    for (const Intervention& action : step.actions) count += action.action == Action::kAddClient ? 1 : 0;
  }
  if (count <= static_cast<size_t>(kClientsMax)) return;
  problems.push_back(
      draft.place.at("steps").problem(i18n::diagnostic("error.scenario.too_many_added_clients", count, kClientsMax)));
}

}  // namespace

std::vector<Problem> check_line(const Scenario& scenario, const Step& step, const Place& place) {
  std::vector<Problem> problems;
  if (step.at_line.empty()) return problems;
  if (!is_client_or_say(scenario, step.client, place.at("client"), problems)) return problems;
  const recipes::Recipe recipe = recipe_of(scenario, *client_named(scenario, step.client));
  if (recipes::line_named(recipe, step.at_line) != 0) return problems;
  const std::vector<std::string> lines = ids_of(recipes::listing(recipe));
  problems.push_back(place.at("line").problem(
      i18n::diagnostic("error.scenario.unknown_line", step.client, step.at_line, one_of(lines))));
  return problems;
}

std::vector<Problem> check_intervention(const Scenario& scenario, const Intervention& intervention,
                                        const Place& place) {
  std::vector<Problem> problems;
  switch (target_of(intervention.action)) {
    case TargetKind::kClient: (void)is_client_or_say(scenario, intervention.target, place, problems); break;
    case TargetKind::kProcess: check_process(scenario, intervention.target, place, problems); break;
    case TargetKind::kServer: check_server_action(scenario, intervention, place, problems); break;
    case TargetKind::kGroup: check_group(scenario, intervention.target, place, problems); break;
    case TargetKind::kLink: check_link(scenario, intervention, place, problems); break;
    case TargetKind::kResource: check_rule(scenario, intervention, place, problems); break;
    case TargetKind::kNewClient: check_new_client(scenario, intervention.target, place, problems); break;
  }
  return problems;
}

std::vector<Problem> check(const Draft& draft) {
  std::vector<Problem> problems;
  const Scenario& scenario = draft.scenario;
  check_count(draft, problems);
  check_ids(draft, problems);
  check_servers(draft, problems);
  if (scenario.servers.size() > kServersMax) return problems;  // Later checks are quadratic in the servers.
  check_redis(draft, problems);
  check_semaphores(draft, problems);
  check_single_node_locks(draft, problems);
  check_commands(draft, problems);
  check_tasks(draft, problems);
  check_first_servers(draft, problems);
  check_locks(draft, problems);
  check_latency(scenario.link, draft.place.at("latency_ms"), problems);
  check_latency(scenario.server_link, draft.place.at("server_latency_ms"), problems);
  check_latency(scenario.resource_link, draft.place.at("resource_latency_ms"), problems);
  check_latency(scenario.step, draft.place.at("step_ms"), problems);
  check_steps(draft, problems);
  return problems;
}

}  // namespace lockstep::scenario
