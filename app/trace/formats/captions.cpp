#include "trace/formats/captions.h"

#include "recipes/traits.h"
#include "scenario/actions.h"
#include "scenario/client_spec.h"
#include "trace/quorum.h"

namespace lockstep::trace {
namespace {

bool has_redis_servers(const Snapshot& now) {
  return !now.servers.empty() && is_redis(now.servers.begin()->second.role);
}

recipes::Traits subject_traits(const Trace& run, const FaultTarget& target) {
  if (run.header().scenario.clients.empty()) return {};
  return recipes::traits_of(scenario::spec_of(run.header().scenario, target.subject).options);
}

/// Whether it is a client's only link to the lock service.
bool is_only_link(const Snapshot& now, const FaultTarget& target) {
  return now.servers.size() == 1 && now.servers.count(target.peer) > 0;
}

bool has_cut(const Snapshot& now, const std::string& from, const std::string& to) {
  const LinkRow* link = find(now.links, scenario::one_way_link(from, to));
  return link != nullptr && link->cut;
}

bool sends_heartbeats(const Snapshot& now, const std::string& client) {
  const ClientRow* row = find(now.clients, client);
  return row != nullptr && !has_redis_servers(now) && row->connection == Connection::kConnected &&
         !is_blocked(now, client, row->server);
}

}  // namespace

FaultTarget fault_target(const Snapshot& snapshot, const scenario::Intervention& fault) {
  for (const auto& [id, link] : snapshot.links) {
    if (fault.target == id || fault.target == scenario::two_way_link(link.from, link.to))
      return {link.from, link.to, fault.target != id};
  }
  return {fault.target};
}

i18n::Key fault_words(const Trace& run, const Snapshot& now, const scenario::Intervention& fault,
                      const FaultTarget& target) {
  const bool isolates = is_only_link(now, target);
  const i18n::Key isolation = has_redis_servers(now) ? i18n::Key("motion.cut_redis") : i18n::Key("motion.cut");
  switch (fault.action) {
    case scenario::Action::kCut:
      if (target.is_two_way) return isolates ? isolation : i18n::Key("motion.cut_link");
      break;
    case scenario::Action::kHeal:
      if (has_cut(now, target.peer, target.subject)) return "motion.heal_one_way";
      if (!target.peer.empty()) return isolates ? i18n::Key("motion.heal") : i18n::Key("motion.heal_link");
      break;
    case scenario::Action::kLetGo:
      if (has_cut(now, target.subject, target.peer)) return "motion.let_go_cut";
      break;
    case scenario::Action::kHang:
      if (!sends_heartbeats(now, target.subject)) return "motion.hang_plainly";
      break;
    case scenario::Action::kRelease:
      if (subject_traits(run, target).elects) return "motion.ask_step_down";
      if (!subject_traits(run, target).contends) return "motion.ask_stop";
      break;
    case scenario::Action::kForce:
      return fault.argument == "accept" ? i18n::Key("motion.ask_accept") : i18n::Key("motion.ask_reject");
    default: break;
  }
  return scenario::info_of(fault.action).caption;
}

std::string without_inner_spaces(std::string text) {
  const auto is_wide = [&](size_t at) { return at < text.size() && static_cast<unsigned char>(text[at]) >= 0x80; };
  for (size_t at = text.find(' ', 1); at != std::string::npos; at = text.find(' ', at + 1)) {
    if (is_wide(at - 1) && is_wide(at + 1)) text.erase(at, 1);
  }
  return text;
}

}  // namespace lockstep::trace
