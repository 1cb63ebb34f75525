// What the servers of an ensemble say: who reaches whom, and who has a quorum.
#include <algorithm>
#include <charconv>
#include <span>

#include "i18n/messages.h"
#include "scene/stage/stage_history.h"
#include "scene/stage/stage_model.h"
#include "trace/faults.h"
#include "trace/quorum.h"

namespace lockstep::scene {
namespace {

bool is_cut(const StageInput& input, const std::string& from, const std::string& to) {
  const trace::LinkRow* link = trace::find(input.snapshot.links, from + ">" + to);
  return link != nullptr && link->cut;
}

/// Groups the servers into the sides of a partition. Two servers are on one side unless every path between them is cut
/// in both directions.
void add_sides(const StageInput& input, ServersModel& model) {
  std::vector<std::string>& servers = model.servers;
  for (auto first = servers.begin(); first != servers.end();) {
    auto end = first + 1;
    for (auto member = first; member != end; ++member) {
      end = std::stable_partition(end, servers.end(), [&](const std::string& other) {
        return !is_cut(input, *member, other) || !is_cut(input, other, *member);
      });
    }
    std::sort(first, end, trace::ShorterFirst());
    model.sides.push_back({static_cast<size_t>(first - servers.begin()), static_cast<size_t>(end - first)});
    first = end;
  }
}

/// A side has a quorum if one of its running voters reaches a majority of all voters, whether or not it leads yet.
void label_side(const StageInput& input, const ServersModel& model, SideView& side) {
  const auto members = std::span(model.servers).subspan(side.first, side.count);
  std::vector<std::string> running;
  int64_t voters = 0;
  for (const scenario::ServerSpec& spec : input.scenario.servers) {
    if (spec.observer) continue;
    ++voters;
    const bool is_member = std::find(members.begin(), members.end(), spec.id) != members.end();
    if (is_member && input.snapshot.servers.at(spec.id).process == trace::Process::kRunning) running.push_back(spec.id);
  }
  const int64_t votes = most_votes(input.snapshot, running);
  side.has_quorum = 2 * votes > voters;
  side.brief_label = i18n::message(input.language, side.has_quorum ? "scene.side_quorum" : "scene.side_no_quorum");
  side.label = i18n::tr(input.language, "scene.side_votes", side.brief_label, votes, voters, voters / 2 + 1);
}

std::map<std::string, TimeUs> clock_jumps(const StageInput& input) {
  std::map<std::string, TimeUs> offsets;
  const RecentEvents recent = recent_events(input);
  for (int64_t i = recent.begin; i < recent.end; ++i) {
    if (input.history->kind_at(i) != trace::EventKind::kIntervened) continue;
    const trace::Event event = input.history->event(i);
    const auto fault = trace::fault_of(event);
    if (!fault || fault->action != scenario::Action::kJump || !event.data.error.empty()) continue;
    int32_t ms = 0;
    std::from_chars(fault->argument.data(), fault->argument.data() + fault->argument.size(), ms);
    offsets[fault->target] += ms * kMillisecond;
  }
  std::erase_if(offsets, [](const auto& entry) { return entry.second == 0; });
  return offsets;
}

}  // namespace

ServersModel servers_model(const StageInput& input) {
  ServersModel model;
  for (const auto& [id, server] : input.snapshot.servers) {
    model.servers.push_back(id);
    model.by_redis = trace::is_redis(server.role);
  }
  if (model.servers.size() < 2) return model;
  add_sides(input, model);
  if (model.by_redis) {
    model.clock_jumps = clock_jumps(input);
    return model;
  }
  if (input.history != nullptr) model.log = log_entries(input, model.servers);
  for (SideView& side : model.sides) label_side(input, model, side);
  return model;
}

}  // namespace lockstep::scene
