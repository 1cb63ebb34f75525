#include "explore/disruption.h"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <type_traits>
#include <variant>

#include "explore/fault_targets.h"
#include "sim/effects.h"

namespace lockstep::explore {
namespace {

std::vector<Disruption> crash_disruptions(uint32_t clients, bool standalone) {
  std::vector<Disruption> all;
  const uint32_t everyone = (1u << clients) - 1;
  for (uint32_t subset = standalone ? everyone : 0; subset <= everyone; ++subset) {
    all.push_back({.clients = subset});
    for (uint32_t client = 0; client < clients; ++client) {
      if ((subset >> client & 1) == 0) continue;
      all.push_back({subset, Interrupted::kRequestLost, client});
      // A simulated standalone server commits and replies atomically.
      if (!standalone) all.push_back({subset, Interrupted::kReplyLost, client});
    }
  }
  return all;
}

}  // namespace

bool mishandles_disconnects(const scenario::ClientSpec& client) {
  static constexpr std::string_view kOptions[] = {
      "lost_create_reply",     "lost_delete_reply", "lost_change_reply",    "unanswered_create",
      "after_reconnect",       "old_session",       "retry_delete_blindly", "skip_owner_check",
      "ignore_session_events", "old_work",          "retry_for_us",         "leave_on_disconnect"};
  bool found = client.forgets_watches;
  const auto check = [&]<class Field>(const char* name, const Field& value) {
    if constexpr (std::is_enum_v<Field> || std::is_integral_v<Field>) {
      if (value != Field{} && std::find(std::begin(kOptions), std::end(kOptions), name) != std::end(kOptions))
        found = true;
    }
  };
  std::visit([&]<class Options>(const Options& options) { Options::each_field(options, check); }, client.options);
  return found;
}

std::vector<Disruption> disruptions_of(const scenario::Scenario& scenario, const Ensemble& ensemble,
                                       const scenario::Intervention& intervention, uint32_t client) {
  using scenario::Action;
  const auto clients = static_cast<uint32_t>(scenario.clients.size());
  const Action action = intervention.action;
  if (action == Action::kCrash && ensemble.handles(intervention))
    return crash_disruptions(clients, ensemble.size() == 1);
  std::vector<Disruption> all(1);
  const bool stalls = (action == Action::kPause || action == Action::kHang) && client < clients;
  if (stalls && scenario.clients[client].job.resend_us > 0) all.push_back({0, Interrupted::kWriteResent, client});
  if (ensemble.size() == 0) return all;
  if (action == Action::kResume && names_server(scenario, intervention.target)) {
    for (uint32_t subset = 1; subset < 1u << clients; ++subset) all.push_back({.clients = subset});
  }
  if (client >= clients || !mishandles_disconnects(scenario.clients[client])) return all;
  if (action == Action::kHeal && ensemble.size() > 1 && names_server(scenario, intervention.target)) {
    all.push_back({0, Interrupted::kSessionMoved, client});
  }
  if (action == Action::kExpire) all.push_back({1u << client, Interrupted::kRequestLost, client});
  if (action == Action::kResume) {
    // The pause outlasted the read timeout but not the session. Only the C library checks before it sends.
    const bool sends = scenario.clients[client].profile != scenario::Profile::kC;
    all.push_back({.clients = 1u << client});
    all.push_back({1u << client, sends ? Interrupted::kReplyLost : Interrupted::kRequestLost, client});
  }
  return all;
}

bool has_idle_connection(const sim::World& world, uint32_t client) {
  const sim::Library& library = world.processes[client].library;
  return library.state == sim::LibraryState::kConnected && library.socket.empty() &&
         world.links[sim::link_to_server(world, client, 0)].is_idle() &&
         world.links[sim::link_from_server(world, client, 0)].is_idle() &&
         world.servers.front().process == trace::Process::kRunning;
}

bool has_abandoned_request(const sim::World& world, uint32_t client) {
  const sim::Fifo<sim::InFlight>& queue = world.links[sim::link_to_server(world, client, 0)].queue;
  const sim::Process& process = world.processes[client];
  const auto is_request = [](const sim::InFlight& one) { return one.packet->kind == sim::PacketKind::kRequest; };
  return sim::io_runs(process) && process.library.state == sim::LibraryState::kHandshake &&
         process.library.session != 0 && std::any_of(queue.begin(), queue.end(), is_request);
}

bool can_interrupt(const sim::World& world, const Disruption& disruption) {
  const sim::Process& process = world.processes[disruption.requester];
  const bool resends = disruption.interrupted == Interrupted::kWriteResent;
  if (!recipes::ready(process.recipe) || (!resends && !has_idle_connection(world, disruption.requester))) return false;
  recipes::Recipe recipe = process.recipe;
  recipes::Outputs outputs;
  recipes::handle(recipe, recipes::NextLine{}, 0, outputs);
  return std::any_of(outputs.begin(), outputs.end(), [&](const recipes::Output& output) {
    const auto* timer = std::get_if<recipes::SetDeadline>(&output);
    if (resends) return timer != nullptr && timer->id == recipes::DeadlineId::kNoAnswer;
    return std::holds_alternative<recipes::SendRequest>(output);
  });
}

std::string suffix_of(const scenario::Scenario& scenario, const Disruption& disruption, const std::string& verb) {
  if (disruption.interrupted == Interrupted::kWriteResent) return " [resend write]";
  if (disruption.interrupted == Interrupted::kSessionMoved) return " [session moved]";
  if (disruption.clients == 0) return {};
  std::string text = " [" + verb;
  for (size_t client = 0; client < scenario.clients.size(); ++client) {
    if ((disruption.clients >> client & 1) != 0) text.append(" ").append(scenario.clients[client].id);
  }
  if (disruption.interrupted != Interrupted::kNone) {
    text += disruption.interrupted == Interrupted::kReplyLost ? ", lose reply " : ", lose request ";
    text += scenario.clients[disruption.requester].id;
  }
  return text + "]";
}

}  // namespace lockstep::explore
