#include "play/breaker/plan.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string_view>
#include <type_traits>
#include <variant>

#include "explore/search.h"
#include "play/breaker/scripts.h"
#include "recipes/queue.h"

namespace lockstep::play {
namespace {

using scenario::Action;

/// A holder, a waiter, and one that waits for that waiter.
constexpr size_t kQueueLength = 3;
/// As many as the picture has room for.
constexpr size_t kScriptedClientsMax = 6;

/// Faults that are explored together.
struct FaultSet {
  i18n::Key name;
  std::vector<scenario::AllowedFault> faults;
  bool can_expose_bug = true;
};

/// Whether a switch differs from the recipe's default, which is its correct form. A wrong yes only costs time.
bool may_have_bug(const scenario::ClientSpec& client) {
  bool differs = client.forgets_watches;
  const auto check = [&]<class Field>(std::string_view name, const Field& value) {
    if constexpr (std::is_enum_v<Field> || std::is_same_v<Field, bool>) {
      if (value != Field{} && name != "after_expiry") differs = true;
    }
  };
  std::visit([&]<class Options>(const Options& options) { Options::each_field(options, check); }, client.options);
  return differs;
}

/// The first capital letter that names nothing yet.
std::string unused_id(const scenario::Scenario& setup) {
  std::vector<std::string> used = scenario::ids_of(setup.clients);
  for (const scenario::ServerSpec& server : setup.servers) used.push_back(server.id);
  used.push_back(setup.resource.id);
  std::string id = "A";
  while (std::find(used.begin(), used.end(), id) != used.end()) ++id.front();
  return id;
}

/// Leaves out the last clients, or adds copies of the last contender, which start after the others.
scenario::Scenario with_clients(scenario::Scenario setup, size_t count) {
  constexpr TimeUs kStartGapUs = 100 * kMillisecond;
  if (setup.clients.size() > count) setup.clients.resize(count);
  while (setup.clients.size() < count) {
    const auto last = std::find_if(setup.clients.rbegin(), setup.clients.rend(), scenario::contends);
    if (last == setup.clients.rend()) break;
    scenario::ClientSpec added = *last;
    added.id = unused_id(setup);
    added.start_us += kStartGapUs;
    setup.clients.push_back(std::move(added));
  }
  return setup;
}

/// The explorer needs no durations, and a second round multiplies its states.
scenario::Scenario locking_once(scenario::Scenario setup) {
  const auto lock_once = [](auto& options) {
    if constexpr (requires { options.rounds; }) options.rounds = 1;
  };
  setup.step = {};
  for (scenario::ClientSpec& client : setup.clients) std::visit(lock_once, client.options);
  return setup;
}

/// A lost server comes back or is replaced. Otherwise every lock would leave its clients waiting.
std::vector<FaultSet> server_faults_of(const scenario::Scenario& setup) {
  const auto crash_then = [](const std::string& crashed, Action recovery, const std::string& target) {
    return std::vector<scenario::AllowedFault>{{Action::kCrash, crashed}, {recovery, target}};
  };
  if (!scenario::uses_redis(setup)) {
    const std::string& leader = first_leader_of(setup);
    return {{"breaker.fault.restart", crash_then(leader, Action::kRestart, leader)}};
  }
  // Redis can lose the key, however correct the clients are.
  std::vector<FaultSet> sets;
  std::string master = setup.servers.front().id;
  for (const scenario::ServerSpec& server : setup.servers) {
    if (server.replica_of.empty()) continue;
    master = server.replica_of;
    sets.push_back({"breaker.fault.failover", crash_then(master, Action::kPromote, server.id), false});
    break;
  }
  sets.push_back({"breaker.fault.restart", crash_then(master, Action::kRestart, master), false});
  return sets;
}

std::vector<FaultSet> fault_sets_of(const scenario::Scenario& setup) {
  std::vector<FaultSet> sets = {{"breaker.fault.none", {}},
                                {"breaker.fault.pause", {{Action::kPause}}},
                                {"breaker.fault.crash", {{Action::kCrash}}},
                                {"breaker.fault.cut", {{Action::kCut}}}};
  if (uses_database(setup)) sets.push_back({"breaker.fault.hold", {{Action::kHold}}});
  for (FaultSet& set : server_faults_of(setup)) sets.push_back(std::move(set));
  return sets;
}

/// Each fault is tried with the set-up's own clients first, so that the counterexample adds one only if it must.
std::vector<Trial> explorations_of(const scenario::Scenario& setup, size_t enough) {
  std::vector<scenario::Scenario> sizes = {with_clients(setup, std::min(enough, setup.clients.size()))};
  if (scenario::Scenario more = with_clients(setup, enough); more != sizes.front()) sizes.push_back(std::move(more));
  const bool is_suspect = std::any_of(setup.clients.begin(), setup.clients.end(), may_have_bug);
  std::vector<Trial> trials;
  for (const FaultSet& set : fault_sets_of(setup)) {
    for (const scenario::Scenario& sized : sizes) {
      Trial trial = {TrialMethod::kExplore, set.name, locking_once(sized), is_suspect && set.can_expose_bug};
      trial.scenario.faults = set.faults;
      if (explore::can_explore(trial.scenario)) trials.push_back(std::move(trial));
    }
  }
  return trials;
}

}  // namespace

bool uses_database(const scenario::Scenario& played) {
  return !played.resource.tasks.empty() ||
         std::any_of(played.clients.begin(), played.clients.end(),
                     [](const scenario::ClientSpec& client) { return !client.job.writes.empty(); });
}

std::vector<Trial> plan_for(const scenario::Scenario& played) {
  scenario::Scenario setup = played;
  setup.steps.clear();
  setup.faults.clear();
  const auto permits = static_cast<size_t>(scenario::has_lock(setup) ? recipes::permits_in(setup.lock_data) : 1);
  const size_t enough = std::clamp(permits + 1, kQueueLength, kScriptedClientsMax);
  std::vector<Trial> trials = explorations_of(setup, enough);

  const scenario::Scenario scripted =
      with_clients(setup, std::clamp(setup.clients.size(), enough, kScriptedClientsMax));
  std::vector<Trial> scripts = fault_scripts_for(scripted, trials.empty() ? Explorer::kRefuses : Explorer::kHelps);
  // What goes wrong without any fault is shown first.
  const auto has_fault = [](const Trial& trial) {
    return !trial.scenario.faults.empty() || !trial.scenario.steps.empty();
  };
  std::move(scripts.begin(), scripts.end(), std::back_inserter(trials));
  std::stable_partition(trials.begin(), trials.end(), std::not_fn(has_fault));
  return trials;
}

}  // namespace lockstep::play
