// What the servers of an ensemble say: what they are, how far they have come, who reaches whom.
#include <algorithm>
#include <map>
#include <span>

#include "i18n/messages.h"
#include "scene/stage/message_label.h"
#include "scene/stage/stage_views.h"
#include "trace/time_math.h"
#include "trace/formats/text.h"
#include "trace/names.h"
#include "trace/quorum.h"

namespace lockstep::scene {
namespace {

std::string title_of(const StageInput& input, const trace::ServerRow& server) {
  if (server.process == trace::Process::kCrashed)
    return std::string(i18n::message(input.language, "scene.server_down"));
  std::string title(trace::role_label(server.role));
  if (server.process == trace::Process::kPaused) add_part(title, i18n::message(input.language, "scene.server_paused"));
  if (!server.vote.empty()) {
    add_part(title, i18n::tr(input.language, "scene.votes_for", server.vote));
  } else if (server.serving) {
    add_part(title, i18n::tr(input.language, "scene.epoch", std::to_string(server.epoch)));
  } else {
    add_part(title, i18n::message(input.language, "scene.not_serving"));
  }
  return title;
}

std::string lag_of(const StageInput& input, const trace::ServerRow& server, zk::Zxid committed) {
  if (server.zxid < committed) {
    if (zxid_epoch(server.zxid) != zxid_epoch(committed))
      return std::string(i18n::message(input.language, "scene.epochs_behind"));
    return i18n::tr(input.language, "scene.zxids_behind", std::to_string(committed - server.zxid));
  }
  if (server.logged > server.zxid && zxid_epoch(server.logged) == zxid_epoch(server.zxid)) {
    return i18n::tr(input.language, "scene.not_committed", std::to_string(server.logged - server.zxid));
  }
  return {};
}

bool is_cut(const StageInput& input, const std::string& from, const std::string& to) {
  const trace::LinkRow* link = trace::find(input.snapshot.links, from + ">" + to);
  return link != nullptr && link->cut;
}

/// "zk2" both ways, "→zk2" to it, "←zk2" from it.
void add_cuts(const StageInput& input, ServerView& view) {
  size_t others = 0;
  size_t cut_both_ways = 0;
  for (const auto& [other, row] : input.snapshot.servers) {
    if (other == view.id) continue;
    ++others;
    const bool out = is_cut(input, view.id, other);
    const bool in = is_cut(input, other, view.id);
    if (!out && !in) continue;
    cut_both_ways += out && in ? 1 : 0;
    if (!view.cuts.empty()) view.cuts += " ";
    view.cuts += (out && in ? "" : out ? "→" : "←") + other;
  }
  view.cut_off = others > 0 && cut_both_ways == others;
  if (view.cut_off) view.cuts = i18n::message(input.language, "scene.cut_off");
}

void add_clients(const StageInput& input, const Census& census, StageModel& model) {
  for (const auto& [id, session] : input.snapshot.sessions) {
    if (session.server.empty()) continue;
    const Member* member = member_named(census, session.client);
    for (ServerView& server : model.servers) {
      if (server.id == session.server) server.clients.emplace_back(session.client, member ? member->number : 0);
    }
  }
}

/// Whether proposals get from one server to the other, and the answers back.
bool is_reached(const StageInput& input, const std::string& from, const std::string& to) {
  return from == to || (!is_blocked(input.snapshot, from, to) && !is_blocked(input.snapshot, to, from));
}

/// On how many votes a leader can count just now, its own among them: whoever follows it, runs, and is reached. It may
/// not have noticed yet that others are gone.
size_t votes_of(const StageInput& input, const std::string& leader) {
  const auto& servers = input.snapshot.servers;
  return static_cast<size_t>(std::count_if(servers.begin(), servers.end(), [&](const auto& entry) {
    const trace::ServerRow& server = entry.second;
    const bool votes = server.role == trace::ServerRole::kLeading || server.role == trace::ServerRole::kFollowing;
    return votes && server.leader == leader && server.serving && server.process == trace::Process::kRunning &&
           is_reached(input, leader, entry.first);
  }));
}

/// Of several who take themselves for the leader, the one with the most votes.
void add_quorum(const StageInput& input, StageModel& model) {
  size_t voters = 0;
  for (const scenario::ServerSpec& spec : input.scenario.servers) voters += spec.observer ? 0 : 1;
  size_t most = 0;
  model.has_quorum = false;
  model.quorum = i18n::message(input.language, "scene.nobody_leads");
  for (const auto& [id, server] : input.snapshot.servers) {
    const bool leads =
        server.role == trace::ServerRole::kLeading && server.serving && server.process == trace::Process::kRunning;
    const size_t votes = leads ? votes_of(input, id) : 0;
    if (votes <= most) continue;
    most = votes;
    model.has_quorum = 2 * votes > voters;
    model.quorum = i18n::tr(input.language, model.has_quorum ? "scene.quorum" : "scene.no_quorum",
                            std::to_string(votes), std::to_string(voters), id);
  }
}

/// Groups the servers into the sides of a partition. Two servers are on one side unless every path between them is cut
/// in both directions.
void add_sides(const StageInput& input, StageModel& model) {
  std::vector<ServerView>& servers = model.servers;
  for (auto first = servers.begin(); first != servers.end();) {
    auto end = first + 1;
    for (auto member = first; member != end; ++member) {
      end = std::stable_partition(end, servers.end(), [&](const ServerView& other) {
        return !is_cut(input, member->id, other.id) || !is_cut(input, other.id, member->id);
      });
    }
    std::sort(first, end, [](const auto& a, const auto& b) { return trace::ShorterFirst()(a.id, b.id); });
    const bool has_cuts = std::any_of(first, end, [&](const ServerView& from) {
      return std::any_of(first, end, [&](const ServerView& to) { return is_cut(input, from.id, to.id); });
    });
    model.sides.push_back({static_cast<size_t>(first - servers.begin()), static_cast<size_t>(end - first), has_cuts});
    first = end;
  }
}

/// A side has a quorum if one of its running voters reaches a majority of all voters, whether or not it leads yet.
void label_side(const StageInput& input, const StageModel& model, SideView& side) {
  const auto members = std::span(model.servers).subspan(side.first, side.count);
  std::vector<std::string> running;
  int64_t voters = 0;
  for (const scenario::ServerSpec& spec : input.scenario.servers) {
    if (spec.observer) continue;
    ++voters;
    const auto is_running = [&](const ServerView& server) { return server.id == spec.id && server.up; };
    if (std::any_of(members.begin(), members.end(), is_running)) running.push_back(spec.id);
  }
  const int64_t votes = most_votes(input.snapshot, running);
  side.has_quorum = 2 * votes > voters;
  side.brief_label = i18n::message(input.language, side.has_quorum ? "scene.side_quorum" : "scene.side_no_quorum");
  side.label = i18n::tr(input.language, "scene.side_votes", side.brief_label, votes, voters, voters / 2 + 1);
}

void add_messages(const StageInput& input, StageModel& model) {
  std::map<std::string, size_t> places;
  for (size_t i = 0; i < model.servers.size(); ++i) places[model.servers[i].id] = i;
  for (const auto& [id, message] : input.snapshot.messages) {
    const trace::LinkRow* link = trace::find(input.snapshot.links, message.link);
    if (link == nullptr || link->cut || link->held) continue;
    const auto from = places.find(link->from);
    const auto to = places.find(link->to);
    if (from == places.end() || to == places.end()) continue;
    const TimeUs whole = std::max<TimeUs>(trace::between(message.sent_us, message.due_us), 1);
    const TimeUs gone = trace::between(message.sent_us, now_of(input));
    model.quorum_messages.push_back(
        {.id = id,
         .from = from->second,
         .to = to->second,
         .ping = message.what == "PING",
         .progress = std::clamp(static_cast<float>(gone) / static_cast<float>(whole), 0.0f, 1.0f),
         .label = translated_message(message.what, input.language),
         .tooltip = message.link + "  " + message.what + (message.path.empty() ? "" : "\n" + message.path)});
  }
}

// ---- Redis -------------------------------------------------------------------------------------

void add_redis_titles(const StageInput& input, const trace::ServerRow& row, ServerView& view) {
  view.role = row.role;
  const bool old = row.role == trace::ServerRole::kMaster && row.leader != view.id;
  const bool down = row.process == trace::Process::kCrashed;
  view.title = i18n::message(input.language, down  ? "scene.server_down"
                                             : old ? "scene.old_master"
                                                   : role_word(row.role));
  view.brief_title = view.briefest_title = view.title;
  if (row.process == trace::Process::kPaused)
    add_part(view.title, i18n::message(input.language, "scene.server_paused"));
  const trace::KeyRow* key = trace::find(input.snapshot.keys, view.id + " " + input.scenario.lock_path);
  const bool locked = key != nullptr && !down;
  view.zxid = locked ? i18n::tr(input.language, "scene.lock_of", key->owner)
                     : std::string(i18n::message(input.language, "scene.no_lock"));
  view.behind = old;
}

/// Servers that replicate each other have one master; of several that don't, who has most of them.
std::string masters_text(const StageInput& input, const Census& census) {
  std::vector<std::string> masters;
  std::map<std::string, int64_t> held;
  for (const auto& [id, row] : input.snapshot.servers) {
    if (row.role != trace::ServerRole::kMaster || row.leader != id) continue;
    masters.push_back(id);
    const trace::KeyRow* key = trace::find(input.snapshot.keys, id + " " + input.scenario.lock_path);
    if (key != nullptr && !key->owner.empty() && row.process != trace::Process::kCrashed) ++held[key->owner];
  }
  if (masters.size() == 1) return i18n::tr(input.language, "scene.master_is", masters.front());
  const auto most =
      std::max_element(held.begin(), held.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
  if (most == held.end()) return std::string(i18n::message(input.language, "scene.no_lock"));
  const std::string& who = census.truth.holders.empty() ? most->first : census.truth.holders.front();
  return i18n::tr(input.language, "scene.masters_held", who, std::to_string(held[who]), std::to_string(masters.size()));
}

void add_redis(const StageInput& input, const Census& census, StageModel& model) {
  for (ServerView& view : model.servers) {
    add_redis_titles(input, *trace::find(input.snapshot.servers, view.id), view);
    add_cuts(input, view);
    if (view.cut_off)
      view.cuts = i18n::message(input.language, "scene.not_replicated");  // Clients may reach it all the same.
    view.tooltip = view.id + "  " + view.title + "\n" + view.zxid;
    if (!view.cuts.empty()) view.tooltip += "\n✕ " + view.cuts;
    for (const Member& member : census.members) {
      const bool tied = member.row->connection == trace::Connection::kConnected && member.row->server == view.id;
      if (tied) view.clients.emplace_back(std::string(member.id), member.number);
    }
  }
  model.quorum = masters_text(input, census);
  model.has_quorum = true;
  add_messages(input, model);
}

}  // namespace

std::string lag_of(const StageInput& input, const std::string& server) {
  const trace::ServerRow* row = trace::find(input.snapshot.servers, server);
  const zk::Zxid committed = trace::committed_in(input.snapshot);
  return row != nullptr && row->zxid < committed ? lag_of(input, *row, committed) : std::string();
}

void add_ensemble(const StageInput& input, const Census& census, StageModel& model) {
  if (model.servers.size() < 2) return;
  add_sides(input, model);
  if (census.truth.by_redis) return add_redis(input, census, model);
  const zk::Zxid committed = trace::committed_in(input.snapshot);
  for (ServerView& view : model.servers) {
    const trace::ServerRow& row = *trace::find(input.snapshot.servers, view.id);
    view.role = row.role;
    view.title = title_of(input, row);
    view.brief_title = row.process == trace::Process::kCrashed ? view.title : std::string(trace::role_label(row.role));
    view.briefest_title = i18n::message(
        input.language, row.process == trace::Process::kCrashed ? "scene.server_down" : role_word(row.role));
    if (shows_logs(input))
      view.zxid = view.brief_zxid = i18n::tr(input.language, "scene.log_applied", short_zxid(row.zxid));
    if (!input.hidden.zxids) add_part(view.zxid, i18n::tr(input.language, "scene.zxid", trace::hex_text(row.zxid)));
    view.lag = lag_of(input, row, committed);
    view.behind = row.zxid < committed;
    add_cuts(input, view);
    view.tooltip = view.id + "  " + view.title + "\n" + view.zxid;
    if (!view.lag.empty()) view.tooltip += "\n" + view.lag;
    if (!view.cuts.empty()) view.tooltip += "\n✕ " + view.cuts;
  }
  std::vector<std::string_view> ids;
  ids.reserve(model.servers.size());
  for (const ServerView& view : model.servers) ids.emplace_back(view.id);
  if (shows_logs(input)) model.log = log_entries(input, census, ids);
  add_clients(input, census, model);
  add_quorum(input, model);
  for (SideView& side : model.sides) label_side(input, model, side);
  add_messages(input, model);
}

}  // namespace lockstep::scene
