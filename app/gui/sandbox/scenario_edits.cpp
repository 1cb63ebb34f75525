#include "gui/sandbox/scenario_edits.h"

#include <algorithm>

#include <fmt/format.h>

#include "course/lesson/scenario_claims.h"
#include "gui/sandbox/renaming.h"
#include "play/fault_script.h"
#include "recipes/queue.h"
#include "recipes/traits.h"
#include "scenario/milliseconds.h"
#include "scenario/options_json.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"
#include "scenario/service_change.h"

namespace lockstep::gui {
namespace {

using nlohmann::json;
using scenario::Scenario;

bool id_is_taken(const Scenario& current, const std::string& id) {
  const scenario::Intervention joins = {scenario::Action::kAddClient, id, {}};
  for (const scenario::Step& step : current.steps) {
    if (std::find(step.actions.begin(), step.actions.end(), joins) != step.actions.end()) return true;
  }
  const auto has_id = [&](const auto& one) { return one.id == id; };
  return has_id(current.resource) || std::any_of(current.clients.begin(), current.clients.end(), has_id) ||
         std::any_of(current.servers.begin(), current.servers.end(), has_id);
}

std::string unused_id(const Scenario& current, const std::string& prefix) {
  int number = 1;
  while (id_is_taken(current, prefix + std::to_string(number))) ++number;
  return prefix + std::to_string(number);
}

void keep_valid_options(json& client, const std::string& recipe) {
  const json options = client.value("options", json::object());
  client.erase("options");
  for (const auto& option : options.items()) {
    if (scenario::check_options({{option.key(), option.value()}}, recipe, {}).empty())
      client["options"][option.key()] = option.value();
  }
}

void provide_for_recipe(json& source, const Scenario& current, const std::string& recipe) {
  const recipes::RecipeOptions options = scenario::options_from_json(json::object(), recipe);
  const recipes::Traits traits = recipes::traits_of(options);
  if (scenario::needs_other_service(current, options)) scenario::change_service(source, current, options);
  if (traits.needs_tasks && current.resource.tasks.empty())
    source["resource"]["tasks"] = json::array({"bill-1", "bill-2"});
  if (scenario::options_to_json(options).value("uses", "") == "own_shards") {
    if (current.lock_data.contains(':')) return;
    std::string plan;
    for (size_t i = 0; i < current.clients.size(); ++i) plan += fmt::format(" {}:{}", current.clients[i].id, i + 1);
    source["lock_data"] = plan.substr(1);
  } else if ((traits.counts_permits || traits.follows) && !recipes::counts_permits(current.lock_data)) {
    source["lock_data"] = "2";
  }
}

/// False if what `pointer` leads to is not a reference.
bool remove_reference(json& source, const std::string& pointer) {
  for (json::json_pointer at(pointer); !at.empty(); at = at.parent_pointer()) {
    if (!source.contains(at)) continue;
    const std::string parent = at.parent_pointer().to_string();
    json& container = source.at(at.parent_pointer());
    if (parent == "/faults" || at.back() == "server" || at.back() == "replica_of")
      return container.erase(at.back()) > 0;
    if (parent != "/steps" && parent != "/claims") continue;
    container.erase(std::stoul(at.back()));
    if (container.empty()) source.erase(parent.substr(1));
    return true;
  }
  return false;
}

}  // namespace

json starter_scenario() {
  return scenario::parse_trusted_json(R"({"resource": {"initial": 100}, "clients": [
    {"id": "A", "job": {"work_ms": 2000, "changes": [-10]}},
    {"id": "B", "job": {"work_ms": 2000, "changes": [-10]}, "start_ms": 300}]})");
}

void set_field(json& source, const Scenario& current, const FormField& field, const json& value) {
  for (const std::string& pointer : field.pointers) {
    json& object = source[json::json_pointer(pointer).parent_pointer()];
    if (object.is_string()) object = json::object({{"id", object}});  // the short form of a server
    object[field.member] = value;
    if (value.is_null()) object.erase(field.member);
    if (field.member == "recipe") keep_valid_options(object, value.get<std::string>());
    if (field.object != "job" || (field.member != "writes" && field.member != "changes")) continue;
    if (!value.is_null()) object.erase(field.member == "writes" ? "changes" : "writes");
    if (!object.contains("changes")) object.erase("added_by");
  }
  if (field.member == "recipe") provide_for_recipe(source, current, value.get<std::string>());
  if (field.member == "id" && field.value.is_string() && value.is_string())
    rename_references(source, current, field.value.get<std::string>(), value.get<std::string>());
}

void expand_groups(json& source, const Scenario& current) {
  json& clients = source.at("clients");
  if (std::any_of(clients.begin(), clients.end(), [](const json& one) { return one.contains("ids"); }))
    clients = scenario::scenario_to_json(current).at("clients");
}

void append_client(json& source, const Scenario& current) {
  std::string id = "A";
  while (id != "Z" && id_is_taken(current, id)) ++id[0];
  json client = source.at("clients").back();
  client.erase("ids");
  client["id"] = id_is_taken(current, id) ? unused_id(current, "N") : id;
  client["start_ms"] = scenario::ms_from_time(current.clients.back().start_us + 300 * kMillisecond);
  source["clients"].push_back(client);
}

void append_server(json& source, const Scenario& current) {
  const scenario::ServerSpec& first = current.servers.front();
  if (!source.contains("servers")) source["servers"].push_back(first.id);
  const bool redis = scenario::uses_redis(current);
  json server = unused_id(current, redis ? "r" : "zk");
  if (redis && !recipes::traits_of(current.clients.front().options).several_masters)
    server = {{"id", server}, {"replica_of", first.replica_of.empty() ? first.id : first.replica_of}};
  source["servers"].push_back(server);
}

json with_faults_of(const play::Run& run, json source, std::span<const int64_t> left_out) {
  const play::FaultScript script = play::fault_script_of(run, left_out);
  Scenario scripted;
  scripted.steps = script.steps;
  source["steps"] = scenario::scenario_to_json(scripted).at("steps");
  for (const auto& [id, start_us] : script.added) {
    append_client(source, run.scenario());
    source["clients"].back().update({{"id", id}, {"start_ms", scenario::ms_from_time(start_us)}});
  }
  // A late fault prolongs the run.
  const TimeUs end_us = run.trace().last().time_us;
  if (end_us > run.scenario().time_max_us) source["time_max_ms"] = end_us / kMillisecond + 1;
  return source;
}

std::vector<json> sources_between_faults(const play::Run& run, const json& source) {
  const std::vector<int64_t> faults = run.injected_faults();
  std::vector<json> sources;
  for (size_t kept = 1; kept < faults.size(); ++kept)
    sources.push_back(with_faults_of(run, source, std::span(faults).subspan(kept)));
  return sources;
}

size_t remove_dangling(json& source) {
  for (size_t removed = 0;; ++removed) {
    const auto read = course::scenario_claims_from_json(source, "");
    if (read || !remove_reference(source, read.problems().front().pointer)) return removed;
  }
}

}  // namespace lockstep::gui
