#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "i18n/messages.h"
#include "scenario/actions.h"
#include "scenario/checks.h"
#include "scenario/fault_ends.h"
#include "scenario/milliseconds.h"
#include "scenario/names.h"
#include "scenario/options_json.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::scenario {
namespace {

using nlohmann::json;

// The functions below read what the schema has let through: types and bounds are known to be right.

void read_time(const json& object, const char* key, TimeUs& value) {
  if (object.contains(key)) value = time_from_ms(object.at(key));
}

template <class T>
void read(const json& object, const char* key, T& value) {
  if (object.contains(key)) value = object.at(key).get<T>();
}

template <class E, size_t N>
void read_word(const json& object, const char* key, const std::array<Word<E>, N>& words, E& value) {
  // The schema knows the same words, so there is one.
  if (object.contains(key) && !value_of(words, object.at(key).get<std::string>(), value)) value = {};
}

void read_latency(const json& object, const char* key, Latency& latency) {
  if (!object.contains(key)) return;
  latency.min_us = time_from_ms(object.at(key).at(0));
  latency.max_us = time_from_ms(object.at(key).at(1));
}

/// The name of a client's recipe.
json recipe_in(const json& client) { return client.value("recipe", json(recipes::Shelf::kNames[0])); }

/// What the schema cannot say of a client: which options there are depends on its recipe. `value` is any JSON: what is
/// of another type than it should be is told by the schema. Many clients may have the same options, which are
/// checked once.
std::vector<Problem> check_all_options(const json& value, const Place& place) {
  std::vector<Problem> problems;
  std::set<std::pair<json, json>> good;
  const json clients = value.is_object() ? value.value("clients", json()) : json();
  for (size_t i = 0; clients.is_array() && i < clients.size(); ++i) {
    const json& client = clients.at(i);
    if (!client.is_object() || !client.contains("options") || !client.at("options").is_object()) continue;
    std::pair<json, json> chosen = {recipe_in(client), client.at("options")};
    const std::string recipe = chosen.first.is_string() ? chosen.first.get<std::string>() : "";
    if (!recipes::recipe_named(recipe) || good.count(chosen) > 0) continue;
    const auto found = check_options(chosen.second, recipe, place.at("clients").at(i).at("options"));
    if (found.empty()) good.insert(std::move(chosen));
    append_problems(problems, found);
  }
  return problems;
}

ClientSpec client_of(const json& object) {
  ClientSpec client;
  read(object, "id", client.id);
  client.options = options_from_json(object.value("options", json::object()), recipe_in(object).get<std::string>());
  const json job = object.value("job", json::object());
  read_time(job, "work_ms", client.job.work_us);
  read(job, "writes", client.job.writes);
  read(job, "changes", client.job.writes);
  if (job.contains("changes")) client.job.sum = recipes::Sum::kByClient;
  read_word(job, "added_by", kSums, client.job.sum);
  read_time(job, "resend_ms", client.job.resend_us);
  read(job, "claim_first", client.job.claim_first);
  read(job, "unless_written", client.job.unless_written);
  read(job, "until_told", client.job.until_told);
  read(job, "read_only", client.read_only);
  if (client.read_only) client.job = {.work_us = client.job.work_us, .until_told = client.job.until_told};
  read_word(object, "profile", kProfiles, client.profile);
  read_time(object, "session_timeout_ms", client.session_timeout_us);
  read_time(object, "start_ms", client.start_us);
  read(object, "server", client.server);
  read(object, "lock_path", client.lock_path);
  read(object, "local_expiry", client.local_expiry);
  read(object, "forgets_watches", client.forgets_watches);
  read_time(object, "reply_timeout_ms", client.reply_timeout_us);
  return client;
}

/// The clients of the list, with `ids` written out; empty and a problem if it is not clear which.
std::vector<Problem> read_clients(const json& list, const Place& place, Draft& draft) {
  std::vector<Problem> problems;
  int64_t total = 0;
  uint64_t expanded_bytes = 0;
  for (size_t i = 0; i < list.size(); ++i) {
    const json& object = list.at(i);
    if (object.contains("id") == object.contains("ids")) {
      problems.push_back(place.at(i).problem(i18n::diagnostic("error.scenario.id_or_ids")));
      continue;
    }
    const json job = object.value("job", json::object());
    if (job.contains("writes") && job.contains("changes")) {
      problems.push_back(place.at(i).at("job").problem(i18n::diagnostic("error.scenario.writes_or_changes")));
    } else if (job.contains("added_by") && !job.contains("changes")) {
      problems.push_back(
          place.at(i).at("job").at("added_by").problem(i18n::diagnostic("error.scenario.changes_required")));
    }
    const int64_t count = object.contains("ids") ? object.at("ids").at("count").get<int64_t>() : 1;
    total += count;
    if (count > 1) expanded_bytes += static_cast<uint64_t>(count) * object.dump().size();
  }
  if (total > kClientsMax) {
    problems.push_back(place.problem(i18n::diagnostic("error.scenario.too_many_clients", total, kClientsMax)));
  } else if (expanded_bytes > kFileBytesMax) {
    problems.push_back(place.problem(i18n::diagnostic("error.scenario.clients_too_large", kFileBytesMax >> 20)));
  }
  if (!problems.empty()) return problems;
  for (size_t i = 0; i < list.size(); ++i) {
    const json& object = list.at(i);
    ClientSpec client = client_of(object);
    const bool many = object.contains("ids");
    const json ids = many ? object.at("ids") : json{{"prefix", client.id}, {"count", 1}};
    TimeUs every_us = 0;
    read_time(ids, "start_every_ms", every_us);
    const TimeUs first_us = client.start_us;
    for (int64_t k = 0; k < ids.at("count").get<int64_t>(); ++k) {
      client.id = ids.at("prefix").get<std::string>() + (many ? std::to_string(k + 1) : "");
      client.start_us = first_us + k * every_us;
      draft.scenario.clients.push_back(client);
      draft.client_places.push_back({place.at(i), place.at(i).at(many ? "ids" : "id")});
    }
  }
  return {};
}

void read_servers(const json& list, std::vector<ServerSpec>& servers) {
  for (const json& one : list) {
    ServerSpec server;
    if (one.is_string()) {
      server.id = one.get<std::string>();
    } else {
      read(one, "id", server.id);
      read(one, "observer", server.observer);
      read(one, "replica_of", server.replica_of);
    }
    servers.push_back(std::move(server));
  }
}

void read_resource(const json& object, ResourceSpec& resource) {
  read(object, "id", resource.id);
  if (object.contains("label")) {
    resource.label = text_from_json(object.at("label"));
    // A label that is only in Chinese stands for both languages.
    const Text stock = i18n::both("scenario.stock_label");
    resource.is_stock = resource.label.en == stock.en || resource.label.en == stock.zh;
  }
  read_word(object, "rule", kRules, resource.rule);
  read(object, "initial", resource.initial_value);
  read(object, "tasks", resource.tasks);
  read(object, "bills_keys_once", resource.bills_keys_once);
  read(object, "knows_requests", resource.knows_requests);
  read(object, "gateway", resource.has_gateway);
  read(object, "never_negative", resource.never_negative);
}

std::vector<Problem> read_step(const json& object, const Place& place, Step& step) {
  std::vector<Problem> problems;
  const json when = object.value("when", json::array());
  for (size_t i = 0; i < when.size(); ++i) {
    const Place at = place.at("when").at(i);
    const Result<Condition> condition = condition_from_json(when.at(i), at.file, at.pointer);
    if (condition) {
      step.when.push_back(condition.value());
    } else {
      append_problems(problems, condition.problems());
    }
  }
  if (object.contains("at_line")) {
    read(object.at("at_line"), "client", step.client);
    read(object.at("at_line"), "line", step.at_line);
    read(object.at("at_line"), "visit", step.visit);
    if (object.value("any_visit", false)) step.visit = 0;
  }
  read_time(object, "after_ms", step.after_us);
  const json& actions = object.at("do");
  for (size_t i = 0; i < actions.size(); ++i) {
    const std::string name = actions.at(i).get<std::string>();
    const std::optional<Intervention> action = intervention_named(name);
    if (action) {
      step.actions.push_back(*action);
    } else {
      problems.push_back(place.at("do").at(i).problem(i18n::diagnostic("error.scenario.action", name)));
    }
  }
  for (Intervention& action : step.actions) {
    if (can_end(action.action)) {
      read_time(object, "for_ms", action.lasts_us);
    } else if (object.contains("for_ms")) {
      problems.push_back(place.at("for_ms").problem(i18n::diagnostic("error.scenario.cannot_end", name_of(action))));
    }
  }
  return problems;
}

std::vector<Problem> read_faults(const json& object, const Place& place, std::vector<AllowedFault>& faults) {
  std::vector<Problem> problems;
  faults.clear();
  for (const auto& [name, at_most] : object.items()) {
    const std::optional<Intervention> exact = intervention_named(name);
    const std::optional<Action> word = action_named(name);
    if (exact && (exact->argument.empty() || exact->action == Action::kJump)) {
      faults.push_back({exact->action, exact->target, at_most.get<int32_t>(), exact->argument});
    } else if (word && info_of(*word).explores_any_target) {
      faults.push_back({*word, "", at_most.get<int32_t>()});
    } else {
      problems.push_back(place.at(name).problem(i18n::diagnostic("error.scenario.fault", name)));
    }
  }
  return problems;
}

/// Many clients may stand at one place, and a name may stand twice in one group.
std::vector<Problem> each_once(const std::vector<Problem>& problems) {
  std::vector<Problem> once;
  for (const Problem& problem : problems) {
    if (std::find(once.begin(), once.end(), problem) == once.end()) once.push_back(problem);
  }
  return once;
}

bool mentions_zk1(const json& value) {
  return value.dump(-1, ' ', false, json::error_handler_t::replace).find("zk1") != std::string::npos;
}

/// The default server of a Redis scenario is r1, unless that id is taken or the scenario refers to zk1.
void name_default_server(const json& value, Scenario& scenario) {
  if (value.contains("servers") || !uses_redis(scenario) || mentions_zk1(value) || scenario.resource.id == "r1") return;
  for (const ClientSpec& client : scenario.clients) {
    if (client.id == "r1") return;
  }
  for (const Step& step : scenario.steps) {
    for (const Intervention& action : step.actions) {
      if (action.action == Action::kAddClient && action.target == "r1") return;
    }
  }
  scenario.servers.front().id = "r1";
}

}  // namespace

Text text_from_json(const json& value) {
  if (value.is_string()) return {value.get<std::string>(), value.get<std::string>()};
  const auto any = value.at(value.contains("en") ? "en" : "zh").get<std::string>();
  return {value.value("zh", any), any};
}

Result<Scenario> scenario_from_json(const json& value, const std::string& file, const std::string& pointer) {
  const Place place{file, pointer};
  std::vector<Problem> problems = check_against_schema(value, "scenario.schema.json", place);
  if (!pointer.empty() && value.contains("claims")) {
    problems.push_back(place.at("claims").problem(i18n::diagnostic("scenario.nested_claims")));
  }
  append_problems(problems, check_all_options(value, place));
  if (!problems.empty()) return problems;

  Draft draft{.place = place};
  Scenario& scenario = draft.scenario;
  read(value, "name", scenario.name);
  read(value, "seed", scenario.seed);
  read_time(value, "tick_ms", scenario.tick_us);
  read(value, "init_limit", scenario.init_limit);
  read(value, "sync_limit", scenario.sync_limit);
  read_servers(value.value("servers", json::array({"zk1"})), scenario.servers);
  read(value, "lock_path", scenario.lock_path);
  read(value, "create_lock_path", scenario.create_lock_path);
  read(value, "lock_data", scenario.lock_data);
  read_word(value, "sequence_overflow", kSequenceOverflows, scenario.sequence_overflow);
  read(value, "sequence_start", scenario.sequence_start);
  if (value.contains("resource")) read_resource(value.at("resource"), scenario.resource);
  read_latency(value, "latency_ms", scenario.link);
  read_latency(value, "server_latency_ms", scenario.server_link);
  read_latency(value, "resource_latency_ms", scenario.resource_link);
  read_latency(value, "step_ms", scenario.step);
  read_time(value, "time_max_ms", scenario.time_max_us);
  problems = read_clients(value.at("clients"), place.at("clients"), draft);
  const json steps = value.value("steps", json::array());
  for (size_t i = 0; i < steps.size(); ++i) {
    Step step;
    append_problems(problems, read_step(steps.at(i), place.at("steps").at(i), step));
    scenario.steps.push_back(std::move(step));
  }
  if (value.contains("faults")) {
    append_problems(problems, read_faults(value.at("faults"), place.at("faults"), scenario.faults));
  }
  if (problems.empty()) name_default_server(value, scenario);
  if (problems.empty()) problems = check(draft);
  for (const AllowedFault& fault : scenario.faults) {
    if (fault.target.empty() || scenario.clients.empty()) continue;  // of anybody
    const Intervention what{fault.action, fault.target, fault.argument};
    append_problems(problems, check_intervention(scenario, what, place.at("faults").at(name_of(what))));
  }
  if (!problems.empty()) return each_once(problems);
  return std::move(scenario);
}

}  // namespace lockstep::scenario
