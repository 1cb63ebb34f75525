// Chooses a timeline's lanes, and names them.
#include <algorithm>
#include <tuple>

#include "scenario/actions.h"
#include "scene/timeline/chart.h"
#include "scene/views/content.h"
#include "scene/views/parts.h"

namespace lockstep::timeline {
namespace {

using views::Sheet;

/// A lesson that does not show the lock service may be about another one.
std::string holders_name(const Sheet& sheet, Form form) {
  const bool names_service = form == Form::kCompact ? views::shows_service(sheet) : form == Form::kZoomable;
  if (sheet.shown.terms || !names_service) return sheet.say("picture.node.holder");
  return views::uses_redis(sheet.moment.snapshot) ? "Redis" : "ZooKeeper";
}

std::string value_name(const Sheet& sheet) {
  const std::string& label = sheet.scenario().resource.label.in(sheet.look.language);
  return label.empty() ? sheet.say("picture.database") : label;
}

/// The client's own lane, and in the full form one for each of its parts that the step lists.
void add_client_lanes(const Sheet& sheet, Form form, const std::string& client, std::vector<Lane>& lanes) {
  const std::string own = "/clients/" + client;
  const std::string name = sheet.name_of(client);
  const bool contends = views::traits_in(sheet.moment.run, client).contends;
  const bool is_brief = !contends || sheet.look.is_narrow();
  lanes.push_back({LaneKind::kClient,
                   client,
                   is_brief ? name : sheet.say("picture.history.thinks", name),
                   {own, "/clients", own + "/waits_for"}});
  if (form != Form::kFull) return;
  // The lane of a client without a lock would be empty, so it has the jobs.
  if (!contends) lanes.back().pointers.push_back(own + "/works");
  const auto add_if_shown = [&](LaneKind kind, const std::string& pointer, i18n::Key title) {
    if (sheet.shown.has(pointer)) lanes.push_back({kind, client, sheet.say(title, name), {pointer}});
  };
  if (contends) add_if_shown(LaneKind::kJob, own + "/works", "picture.lane.job");
  add_if_shown(LaneKind::kConnection, own + "/connection", "picture.lane.state");
  add_if_shown(LaneKind::kWrite, "/links/" + scenario::one_way_link(client, sheet.scenario().resource.id),
               "picture.lane.write_of");
}

}  // namespace

std::optional<size_t> Chart::find(LaneKind kind, std::string_view owner) const {
  for (size_t index = 0; index < lanes.size(); ++index) {
    const Lane& lane = lanes[index];
    if (lane.kind == kind && !lane.is_hidden && (owner.empty() || lane.owner == owner)) return index;
  }
  return std::nullopt;
}

std::optional<size_t> Chart::lowest_lane(std::string_view client) const {
  std::optional<size_t> lane = find(LaneKind::kClient, client);
  while (lane && *lane + 1 < lanes.size() && lanes[*lane + 1].owner == client) ++*lane;
  return lane;
}

std::vector<std::string> chosen_clients(const trace::History& history, const std::vector<std::string>& clients,
                                        const trace::Interval& period, size_t room, std::string_view selected) {
  std::vector<TimeUs> held_us(history.clients.size(), -1);
  if (clients.size() > room) {
    for (const auto& stretch : history.holders.within(period, kBarsMax)) {
      for (const size_t client : stretch.state.clients) held_us[client] = stretch.to_us;
    }
  }
  using Rank = std::tuple<bool, bool, TimeUs, std::ptrdiff_t>;
  std::vector<Rank> ranks;
  for (const std::string& client : clients) {
    const trace::ClientHistory* own = history.find_client(client);
    if (own == nullptr) continue;
    const std::ptrdiff_t number = own - history.clients.data();
    ranks.emplace_back(client == selected, !own->troubles.within(period, 1).empty(),
                       held_us[static_cast<size_t>(number)], -number);
  }
  const auto end = ranks.begin() + static_cast<std::ptrdiff_t>(std::min(room, ranks.size()));
  std::partial_sort(ranks.begin(), end, ranks.end(), std::greater<>());
  std::sort(ranks.begin(), end,
            [](const Rank& one, const Rank& other) { return std::get<3>(one) > std::get<3>(other); });
  std::vector<std::string> chosen;
  for (auto rank = ranks.begin(); rank != end; ++rank)
    chosen.push_back(history.clients[static_cast<size_t>(-std::get<3>(*rank))].id);
  return chosen;
}

bool has_value(const trace::Trace& run) {
  const scenario::Scenario& played = run.header().scenario;
  return !run.last().ledger.empty() || std::any_of(played.clients.begin(), played.clients.end(),
                                                   [](const auto& client) { return !client.job.writes.empty(); });
}

std::vector<Lane> lanes_for(const Sheet& sheet, Form form, const std::vector<std::string>& clients) {
  const scenario::Scenario& played = sheet.scenario();
  const auto& servers = sheet.moment.snapshot.servers;
  std::vector<Lane> lanes;
  for (const std::string& client : clients) add_client_lanes(sheet, form, client, lanes);
  const bool has_server_lanes = form == Form::kZoomable && servers.size() > 1;
  for (const auto& [id, server] : servers) {
    if (has_server_lanes) lanes.push_back({LaneKind::kServer, id, id});
  }
  // Clients that have locks of their own hold them at the same time, so a list of holders would say little.
  const bool has_one_lock = scenario::has_lock(played) && !sheet.moment.run.has_own_locks();
  if ((has_one_lock && sheet.densities.has_context) || (form == Form::kZoomable && !has_server_lanes)) {
    const std::string owner = servers.size() == 1 ? servers.begin()->first : "lock";
    lanes.push_back({LaneKind::kHolders, owner, holders_name(sheet, form)});
  }
  const std::string resource = "/resources/" + played.resource.id;
  if (sheet.shown.has(resource)) lanes.push_back({LaneKind::kValue, played.resource.id, value_name(sheet), {resource}});
  return lanes;
}

}  // namespace lockstep::timeline
