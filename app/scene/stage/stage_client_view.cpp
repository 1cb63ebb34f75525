// What a client says of itself, and what the truth holds of it.
#include "scene/stage/stage_views.h"

#include <algorithm>

#include "i18n/messages.h"
#include "recipes/traits.h"
#include "scene/leadership.h"
#include "scene/span_text.h"
#include "scene/stage/stage_call_site.h"
#include "scene/stage/stage_client_note.h"
#include "scene/stage/stage_history.h"
#include "trace/time_math.h"
#include "trace/formats/text.h"
#include "trace/locks.h"

namespace lockstep::scene {
namespace {

using recipes::Belief;
using trace::Connection;
using trace::Process;

constexpr TimeUs kBackFor = 2 * kSecond;  // how long a process counts as just resumed
constexpr TimeUs kJustNow = 100;          // a shorter time would be shown as 0 ms

std::string process_text(const StageInput& input, const Member& member) {
  const trace::ClientRow& row = *member.row;
  const TimeUs since = trace::between(row.process_since_us, now_of(input));
  const std::string span = span_text(since, input.language);
  const auto timed = [&](i18n::Key with_span, i18n::Key just_now) {
    return since < kJustNow ? i18n::tr(input.language, just_now) : i18n::tr(input.language, with_span, span);
  };
  switch (row.process) {
    case Process::kNotStarted: {
      const bool has_begun = row.belief != trace::Belief::kIdle;
      return std::string(i18n::message(input.language, has_begun ? "scene.ended" : "scene.not_started"));
    }
    case Process::kRunning:
      if (row.stops > 0 && since < kBackFor) {
        return timed("scene.resumed", "scene.just_resumed");
      }
      return std::string(i18n::message(input.language, "scene.running"));
    case Process::kPaused: return timed("scene.paused", "scene.just_paused");
    case Process::kHung: return timed("scene.hung", "scene.just_hung");
    case Process::kCrashed: return timed("scene.crashed", "scene.just_crashed");
  }
  return {};
}

std::string_view connection_text(const trace::ClientRow& row, trace::Language language) {
  switch (row.connection) {
    case Connection::kNone: return i18n::message(language, "scene.no_connection");
    case Connection::kConnecting:
      return i18n::message(language, row.session.empty() ? "scene.first_connecting" : "scene.connecting");
    case Connection::kConnected: return i18n::message(language, "scene.connected");
    case Connection::kExpired: return i18n::message(language, "scene.session_expired");
    case Connection::kClosed: return i18n::message(language, "scene.closed");
  }
  return {};
}

Tie tie_of(Connection connection) {
  switch (connection) {
    case Connection::kNone: return Tie::kNone;
    case Connection::kConnecting: return Tie::kUnsure;
    case Connection::kConnected: return Tie::kUp;
    case Connection::kExpired:
    case Connection::kClosed: return Tie::kOver;
  }
  return Tie::kNone;
}

/// Of an ensemble: which server, and whether that is behind.
std::string server_text(const StageInput& input, const trace::ClientRow& row) {
  if (input.snapshot.servers.size() < 2 || row.server.empty() || has_independent_servers(input.scenario)) return {};
  std::string text = row.server;
  const std::string lag = row.connection == Connection::kConnected ? lag_of(input, row.server) : std::string();
  if (!lag.empty()) text += " (" + lag + ")";
  return text;
}

/// What is unread comes first while the process cannot read it.
std::string detail_of(const StageInput& input, const trace::ClientRow& row) {
  std::string detail;
  if (row.unread > 0) add_part(detail, i18n::tr(input.language, "scene.unread", std::to_string(row.unread)));
  if (row.process == Process::kNotStarted) return detail;
  if (input.scenario.servers.size() < 2 || !has_independent_servers(input.scenario)) {
    add_part(detail, connection_text(row, input.language));
    add_part(detail, server_text(input, row));
  } else if (row.connection == Connection::kConnecting) {  // The trace records only the first master's connection.
    add_part(detail, i18n::tr(input.language, "scene.not_connected_to", row.server));
  }
  if (row.inputs > 0) add_part(detail, i18n::tr(input.language, "scene.inputs", std::to_string(row.inputs)));
  return detail;
}

/// Whom it waits for, by name if that is known.
std::string before_of(const StageInput& input, const Census& census, const trace::ClientRow& row) {
  if (row.waits_for.empty()) return {};
  const std::string ahead = zk::path_in(trace::truth_for(census.truth, row).lock_path, row.waits_for);
  const Member* owner = owner_of(census, input.snapshot, ahead);
  if (owner) return std::string(owner->id);
  for (const Member& member : census.members) {  // the node is gone; whoever still counts on it made it
    if (!member.row->node.empty() && zk::name_in(member.row->node) == row.waits_for) return std::string(member.id);
  }
  if (std::string creator = creator_of(input, ahead); !creator.empty())
    return creator;
  int32_t number = 0;
  if (zk::sequence_of(row.waits_for, number)) return "…" + row.waits_for.substr(row.waits_for.size() - 4);
  return trace::short_name(row.waits_for);
}

recipes::Traits recipe_traits(const Member& member) {
  return member.spec ? recipes::traits_of(member.spec->options) : recipes::Traits{};
}

bool takes_part_in_election(const Member& member) { return recipe_traits(member).elects; }

bool follows(const Member& member) { return recipe_traits(member).follows; }

i18n::Key holding_word(const Member& member) {
  if (recipe_traits(member).counts_permits) return "scene.says_permit";
  return takes_part_in_election(member) ? "scene.says_leading" : "scene.says_holding";
}

/// What a candidate says where others speak of the lock.
i18n::Key for_candidate(i18n::Key says) {
  if (says == "scene.says_acquiring") return "scene.says_standing";
  if (says == "scene.says_suspended") return "scene.says_unsure_of_leading";
  if (says == "scene.says_releasing") return "scene.says_stepping_down";
  if (says == "scene.says_released") return "scene.says_stepped_down";
  if (says == "scene.says_lost") return "scene.says_leads_no_more";
  return says;
}

/// The word for a belief that needs no more than that.
i18n::Key word_of(Belief belief, const Member& member) {
  switch (belief) {
    case Belief::kIdle: return "scene.says_idle";
    case Belief::kAcquiring: return follows(member) ? "scene.says_reading" : "scene.says_acquiring";
    case Belief::kWaiting: return recipe_traits(member).single_node ? "scene.says_lock_taken" : "scene.says_queued";
    case Belief::kHolding: return "scene.says_holding_plainly";
    case Belief::kSuspended: return "scene.says_suspended";
    case Belief::kReleasing: return "scene.says_releasing";
    case Belief::kReleased: return "scene.says_released";
    case Belief::kLost: return "scene.says_lost";
    case Belief::kTimedOut: return "scene.says_timed_out";
    case Belief::kCancelled: return "scene.says_cancelled";
    case Belief::kFailed: return "scene.says_failed";
    case Belief::kFollowing: return "scene.says_following";
    case Belief::kWorking: return recipe_traits(member).is_console ? "scene.says_typing" : "scene.says_working";
    case Belief::kDone: return "scene.says_done";
    case Belief::kUntold: return "scene.says_untold";
  }
  return "scene.says_idle";
}

i18n::Key state_word(const Member& member) {
  switch (member.row->belief) {
    case Belief::kIdle: return "scene.state_idle";
    case Belief::kAcquiring: return follows(member) ? "scene.state_active" : "scene.state_joining";
    case Belief::kWaiting: return "scene.state_waiting";
    case Belief::kHolding: return takes_part_in_election(member) ? "scene.leading" : "scene.state_holding";
    case Belief::kSuspended: return "scene.state_unsure";
    case Belief::kReleasing: return "scene.state_leaving";
    case Belief::kReleased:
    case Belief::kDone: return "scene.state_done";
    case Belief::kLost: return "scene.state_lost";
    case Belief::kTimedOut: return "scene.state_timeout";
    case Belief::kCancelled: return "scene.state_quit";
    case Belief::kFailed: return "scene.state_failed";
    case Belief::kFollowing:
    case Belief::kWorking: return "scene.state_active";
    case Belief::kUntold: return "scene.state_unknown";
  }
  return "scene.state_unknown";
}

/// The words for an outcome that the belief alone does not show; empty if there is none.
i18n::Key outcome_word(const StageInput& input, const Member& member) {
  const Belief belief = member.row->belief;
  if (belief != Belief::kLost && belief != Belief::kReleased && belief != Belief::kReleasing &&
      belief != Belief::kTimedOut) {
    return "";
  }
  const std::optional<trace::Event> notice = last_notice(input, member);
  if (!notice) return "";
  const std::string& detail = notice->data.what;
  if (detail == recipes::kTriedOnce) return "scene.says_tried_once";
  if (belief == Belief::kReleasing) return notice->kind == trace::EventKind::kTimedOut ? "scene.says_cleaning_up" : "";
  if (detail == recipes::kReleaseRefused) return "scene.says_release_refused";
  return detail == recipes::kReleaseUnconfirmed ? "scene.says_release_unconfirmed" : "";
}

std::string belief_text(const StageInput& input, const Census& census, const Member& member) {
  const trace::ClientRow& row = *member.row;
  const trace::Language language = input.language;
  if (row.process == Process::kCrashed) return std::string(i18n::message(language, "scene.says_nothing"));
  if (row.works && row.belief != Belief::kHolding && !recipes::owns_nothing(row.belief))
    return std::string(i18n::message(language, "scene.says_still_working"));
  if (const i18n::Key outcome = outcome_word(input, member); !outcome.empty()) return i18n::tr(language, outcome);
  if (census.truth.by_redis && row.belief == Belief::kWaiting)
    return std::string(i18n::message(language, "scene.says_asking_again"));
  if (row.belief == Belief::kReleasing && row.token < 0 && !census.truth.by_redis &&
      !trace::holds_in(census.truth, member.id))
    return i18n::tr(language, recipe_traits(member).single_node ? "scene.says_giving_up" : "scene.says_leaving");
  if (row.belief == Belief::kWaiting && recipe_traits(member).counts_permits)
    return i18n::tr(language, "scene.says_awaiting_permit");
  const bool has_predecessor = row.belief == Belief::kWaiting && !recipe_traits(member).single_node;
  const std::string before = has_predecessor ? before_of(input, census, row) : std::string();
  if (!before.empty()) return i18n::tr(language, "scene.says_waiting", before);
  if (row.belief == Belief::kHolding && row.token >= 0 && !input.hidden.tokens)
    return i18n::tr(language, holding_word(member), trace::token_text(row.token));
  if (row.belief == Belief::kFollowing) return i18n::tr(language, "scene.says_following", std::to_string(row.token));
  const i18n::Key says = word_of(row.belief, member);
  return std::string(i18n::message(language, takes_part_in_election(member) ? for_candidate(says) : says));
}

std::string_view chip_text(const Member& member, trace::Danger danger, trace::Language language) {
  const Process process = member.row->process;
  if (process == Process::kNotStarted || process == Process::kCrashed) return {};
  if (member.row->belief == Belief::kUntold) return {};  // There is nothing to compare.
  if (recipe_traits(member).is_console) return {};
  const bool knows_of_trouble = member.row->belief == Belief::kLost || member.row->belief == Belief::kSuspended ||
                                member.row->connection == Connection::kExpired;
  if (danger == trace::Danger::kBehind && knows_of_trouble) return {};
  switch (danger) {
    case trace::Danger::kNone: return i18n::message(language, "scene.agrees");
    case trace::Danger::kBehind: return i18n::message(language, "scene.behind");
    case trace::Danger::kDangerous: return i18n::message(language, "scene.dangerous");
  }
  return {};
}

std::string line_text(const StageInput& input, const Member& member) {
  const trace::ClientRow& row = *member.row;
  if (row.line == 0 || input.hidden.code_lines) return {};
  std::string id;
  if (member.spec) {
    id = recipes::line_id(scenario::recipe_of(input.scenario, *member.spec), row.line);
    if (id == std::to_string(row.line)) id.clear();  // It has no other name.
  }
  return i18n::tr(input.language, row.at_line ? "scene.next_line" : "scene.line", std::to_string(row.line), id);
}

i18n::Key reason_gone(const StageInput& input, const trace::ClientRow& row) {
  const trace::SessionRow* session = trace::find(input.snapshot.sessions, row.session);
  if (!session || session->life == trace::SessionLife::kLive) return "scene.gone_deleted";
  return session->life == trace::SessionLife::kExpired ? "scene.gone_expired" : "scene.gone_closed";
}

std::string child_path(const StageInput& input, const std::string& name) {
  return zk::path_in(input.scenario.lock_path, name);
}

/// The client's key on the masters: the one that lives longest, and on how many it is.
struct OwnKeys {
  const trace::KeyRow* key = nullptr;
  int64_t count = 0;
  int64_t masters = 0;
};

OwnKeys own_keys(const StageInput& input, const Member& member) {
  OwnKeys own;
  for (const auto& [id, server] : input.snapshot.servers) {
    if (server.role != trace::ServerRole::kMaster || server.leader != id) continue;
    ++own.masters;
    const trace::KeyRow* key = trace::find(input.snapshot.keys, id + " " + input.scenario.lock_path);
    const bool lives = key != nullptr && (key->expires_us < 0 || now_of(input) <= key->expires_us);
    if (!lives || key->owner != member.id) continue;
    if (server.process != Process::kCrashed) ++own.count;
    if (own.key == nullptr || key->expires_us > own.key->expires_us) own.key = key;
  }
  return own;
}

NodeView key_view(const StageInput& input, const Census& census, const Member& member) {
  const OwnKeys own = own_keys(input, member);
  NodeView view;
  view.note = std::string(i18n::message(input.language, "scene.no_lock"));
  if (own.key == nullptr) return view;
  view.path = own.key->key;
  view.name = zk::name_in(own.key->key);
  const bool holds = trace::holds_in(census.truth, member.id);
  view.kind = holds ? NodeView::Kind::kHolder : NodeView::Kind::kQueued;
  view.note = holds ? std::string(i18n::message(input.language, "scene.holder")) : std::string();
  const std::string count =
      i18n::tr(input.language, "scene.on_masters", std::to_string(own.count), std::to_string(own.masters));
  if (own.masters > 1) add_part(view.note, count);
  view.tooltip = own.key->key + " = " + own.key->value;
  return view;
}

/// How long its key still lives, where others have a session.
SessionView lease_view(const StageInput& input, const Member& member) {
  const OwnKeys own = own_keys(input, member);
  SessionView view;
  if (own.key == nullptr) return view;
  view.id = std::string(member.id) + "/lease";
  view.label = std::string(i18n::message(input.language, "scene.lease"));
  view.left = 1;
  view.text = std::string(i18n::message(input.language, "scene.lease_forever"));
  if (own.key->expires_us < 0) return view;
  const TimeUs left = trace::between(now_of(input), own.key->expires_us);
  const TimeUs whole = std::max<TimeUs>(trace::between(own.key->since_us, own.key->expires_us), 1);
  // Redis truncates its clock to milliseconds, which makes the stored TTL slightly shorter than the requested one.
  const TimeUs ttl = trace::between(1 - kMillisecond, whole) / kMillisecond * kMillisecond;
  view.left = std::clamp(static_cast<float>(left) / static_cast<float>(whole), 0.0f, 1.0f);
  view.role = view.left < 1.0f / 3 ? Role::kWarn : Role::kTextDim;
  view.text =
      i18n::tr(input.language, "scene.lease_left", span_text(left, input.language), span_text(ttl, input.language));
  view.countdown = span_text(left, input.language);
  return view;
}

/// Paths of the client's nodes: all that its sessions own in the queue, and the one that it knows of. If there is none
/// any more, the one that it still counts on.
std::vector<std::string> nodes_of(const StageInput& input, const Census& census, const Member& member) {
  std::vector<std::string> paths;
  const auto add = [&](int64_t place) {
    paths.push_back(child_path(input, census.truth.queue[static_cast<size_t>(place)]));
  };
  if (member.place >= 0) add(member.place);
  for (const auto& [client, place] : census.truth.more_places) {
    if (client == member.id) add(place);
  }
  const std::string& own = member.row->node;
  const bool missing = !own.empty() && std::find(paths.begin(), paths.end(), own) == paths.end();
  if (missing && (paths.empty() || trace::find(input.snapshot.znodes, own) != nullptr)) paths.push_back(own);
  return paths;
}

/// Whether the znode is another client's, which has only the name of this client's earlier one.
bool is_replaced(const StageInput& input, const Census& census, const Member& member, const std::string& path) {
  if (recipe_traits(member).single_node) return member.place < 0;
  if (const Member* owner = owner_of(census, input.snapshot, path)) return owner->id != member.id;
  const std::string creator = creator_of(input, path);
  return !creator.empty() && creator != member.id;
}

NodeView node_view(const StageInput& input, const Census& census, const Member& member, const std::string& path) {
  const trace::Language language = input.language;
  NodeView view{.path = path, .name = trace::short_name(path)};
  const std::string parent = zk::parent_of(path);  // Of a semaphore's gate, say so.
  if (parent != input.scenario.lock_path) view.name = std::string(zk::name_in(parent)) + "/" + view.name;
  view.tooltip = path;
  const trace::ZnodeRow* node = trace::find(input.snapshot.znodes, path);
  if (!node || is_replaced(input, census, member, path)) {
    view.kind = NodeView::Kind::kGhost;
    view.brief_note = i18n::message(language, "scene.gone_deleted");
    view.note = std::string(i18n::message(language, reason_gone(input, *member.row)));
    const std::string deleter = deleter_of(input, path, member.id);
    if (!deleter.empty() && deleter != member.id) view.note = i18n::tr(language, "scene.gone_deleted_by", deleter);
    return view;
  }
  view.place = parent == input.scenario.lock_path ? node_place(census, zk::name_in(path)) : -1;
  const bool holds = view.place >= 0 && view.place == member.place && trace::holds_in(census.truth, member.id);
  view.kind = holds ? NodeView::Kind::kHolder : NodeView::Kind::kQueued;
  if (holds) {
    view.note = view.brief_note = std::string(i18n::message(language, "scene.holder"));
  } else if (view.place >= 0) {
    view.note = i18n::tr(language, "scene.place", std::to_string(view.place + 1));
  }
  if (node->owner != member.row->session) view.session = node->owner;
  if (input.hidden.zxids && !holds && member.spec && recipes::traits_of(member.spec->options).is_console) {
    view.note = i18n::message(language, node->owner.empty() ? "scene.persistent" : "scene.ephemeral");
    add_part(view.note, node->data);
  }
  if (!input.hidden.zxids) add_part(view.note, i18n::tr(language, "scene.czxid", trace::token_text(node->stat.czxid)));
  view.tooltip += "\n" + view.note;
  if (!node->owner.empty()) view.tooltip += "\n" + i18n::tr(language, "scene.session", node->owner);
  return view;
}

std::vector<NodeView> node_views(const StageInput& input, const Census& census, const Member& member) {
  if (census.truth.by_redis) return {key_view(input, census, member)};
  if (!member.row->locks.empty()) return {NodeView()};  // See scene/locks.
  std::vector<NodeView> views;
  for (const std::string& path : nodes_of(input, census, member)) {
    views.push_back(node_view(input, census, member, path));
  }
  if (views.empty()) views.push_back({.note = std::string(i18n::message(input.language, "scene.no_node"))});
  return views;
}

SessionView session_view(const StageInput& input, const std::string& id) {
  const trace::Language language = input.language;
  SessionView view;
  const trace::SessionRow* session = trace::find(input.snapshot.sessions, id);
  if (!session) {
    view.text = std::string(i18n::message(language, "scene.no_session"));
    return view;
  }
  view.id = id;
  view.label = i18n::tr(language, input.hidden.session_ids ? "scene.session_unnamed" : "scene.session", id);
  view.ended = session->life != trace::SessionLife::kLive;
  if (view.ended) {
    const bool expired = session->life == trace::SessionLife::kExpired;
    view.role = expired ? Role::kWarn : Role::kTextDim;
    view.text =
        i18n::tr(language, expired ? "scene.expired_at" : "scene.closed_at", span_text(session->expires_us, language));
    view.brief_text = i18n::message(language, expired ? "scene.state_expired" : "scene.state_closed");
    view.tooltip = view.label + "\n" + view.text;
    return view;
  }
  const Leadership leadership = leadership_in(input.snapshot, input.scenario);
  if (session->expires_us < 0 || leadership != Leadership::kWorks) {
    view.left = 1;
    view.role = Role::kTextDim;
    if (session->timeout_us == 0) return view;  // Somebody else's: nobody has told.
    const bool has_leader = leadership == Leadership::kNoQuorum;
    view.text = i18n::message(language, has_leader ? "scene.no_quorum_counts" : "scene.no_leader_counts");
    view.brief_text = i18n::message(language, has_leader ? "scene.side_no_quorum" : "scene.no_leader_counts_briefly");
    return view;
  }
  const TimeUs left = trace::between(now_of(input), session->expires_us);
  const TimeUs whole = std::max<TimeUs>(trace::between(session->heard_us, session->expires_us), 1);
  view.left = std::clamp(static_cast<float>(left) / static_cast<float>(whole), 0.0f, 1.0f);
  view.role = view.left < 1.0f / 3 ? Role::kWarn : Role::kTextDim;
  const TimeUs tick = std::max<TimeUs>(trace::between(session->timeout_us, whole), 0);
  view.tick = static_cast<float>(tick) / static_cast<float>(whole);
  // Counted in two phases, so that the number never exceeds the timeout that the client asked for.
  view.countdown = span_text(left > tick ? left - tick : left, language);
  if (left <= 0) {
    view.text = i18n::message(language, "scene.overdue");
  } else if (left > tick) {
    view.brief_text = i18n::tr(language, "scene.timeout_in", view.countdown);
    view.text = i18n::tr(language, "scene.timeout_then_tick", view.countdown, span_text(tick, language));
  } else {
    view.role = Role::kWarn;
    view.brief_text = i18n::tr(language, "scene.expires_in", view.countdown);
    view.text = i18n::tr(language, "scene.expires_at_tick", view.countdown);
    view.countdown.insert(0, "+");
  }
  view.tooltip = view.label + "\n" + view.text + "\n";
  view.tooltip +=
      i18n::tr(language, "scene.remaining_tip", span_text(session->timeout_us, language), span_text(tick, language));
  return view;
}

/// Which server its wires lead to: the one that serves its session, else the first there is.
std::string server_of(const StageInput& input, const Member& member) {
  if (!member.row->server.empty()) return member.row->server;
  const trace::SessionRow* session = trace::find(input.snapshot.sessions, latest_session(input.snapshot, member));
  if (session && !session->server.empty()) return session->server;
  return input.snapshot.servers.empty() ? std::string() : input.snapshot.servers.begin()->first;
}

std::vector<std::string> identity_texts(const StageInput& input, const trace::ClientRow& row) {
  if (row.pid == 0) return {};
  const std::string pid = "PID " + std::to_string(row.pid);
  const trace::SessionRow* session = trace::find(input.snapshot.sessions, row.session);
  if (session == nullptr) return {pid};
  const std::string id = trace::hex_text(session->session_id);
  const std::string tail = id.substr(id.size() - std::min<size_t>(id.size(), 4));
  return {pid + " · " + i18n::tr(input.language, "scene.session", id), pid + " · " + id, pid + " · 0x…" + tail, pid};
}

}  // namespace

ClientView client_view(const StageInput& input, const Census& census, const Member& member) {
  const trace::ClientRow& row = *member.row;
  ClientView view;
  view.id = member.id;
  view.number = member.number;
  view.danger = trace::danger_of(input.snapshot, census.truth, member.id);
  view.holds = trace::holds_all(census.truth, member.id, row);
  view.stopped = row.process != Process::kRunning && row.process != Process::kNotStarted;
  view.chosen = input.chosen == member.id;
  view.emphasised = input.event && input.event->lane == member.id;
  view.tie = tie_of(row.connection);
  view.server = server_of(input, member);
  view.title = process_text(input, member);
  view.process_state = row.process;
  if (row.process == Process::kRunning) view.brief_title = i18n::message(input.language, "scene.running");
  if (row.process == Process::kNotStarted) view.brief_title = i18n::message(input.language, state_word(member));
  view.detail = detail_of(input, row);
  if (view.tie == Tie::kUnsure) view.brief_detail = i18n::message(input.language, "scene.first_connecting");
  view.server_note = server_text(input, row);
  view.quote = belief_text(input, census, member);
  if (row.process != Process::kCrashed) view.quote = i18n::tr(input.language, "scene.quote", view.quote);
  if (row.belief == Belief::kFollowing) {
    const std::string brief = i18n::tr(input.language, "scene.says_following_briefly", std::to_string(row.token));
    view.brief_quote = i18n::tr(input.language, "scene.quote", brief);
  } else if (row.belief == Belief::kWaiting && row.process != Process::kCrashed &&
             recipe_traits(member).counts_permits) {
    view.brief_quote = i18n::tr(input.language, "scene.quote", i18n::tr(input.language, "scene.says_needs_permit"));
  } else if ((row.token < 0 || input.hidden.tokens) && row.belief == Belief::kHolding) {
    view.brief_quote.clear();
  } else if (row.belief == Belief::kHolding && row.process != Process::kCrashed &&
             holding_word(member) != "scene.says_leading") {
    const i18n::Key says =
        holding_word(member) == "scene.says_permit" ? "scene.says_permit_briefly" : "scene.says_holding_briefly";
    view.brief_quote =
        i18n::tr(input.language, "scene.quote", i18n::tr(input.language, says, trace::token_text(row.token)));
  }
  if (row.process != Process::kCrashed) view.hold_count = row.hold_count;
  if (!census.truth.by_redis) view.reply = last_reply(input, member);
  view.state = i18n::message(input.language, state_word(member));
  if (row.process == Process::kPaused) view.process = i18n::message(input.language, "scene.server_paused");
  if (row.process == Process::kHung) view.process = i18n::message(input.language, "scene.state_hung");
  if (row.process == Process::kCrashed) {
    view.process = i18n::message(input.language, "scene.span_crashed");
    view.state.clear();
  }
  if (!input.hidden.sync || view.danger == trace::Danger::kDangerous)
    view.chip = chip_text(member, view.danger, input.language);
  if (view.danger == trace::Danger::kDangerous) {
    view.brief_chip = std::string(i18n::message(input.language, "scene.dangerous_briefly"));
  }
  view.line = line_text(input, member);
  if (!view.line.empty()) view.brief_line = i18n::tr(input.language, "scene.line_briefly", std::to_string(row.line));
  view.nodes = node_views(input, census, member);
  if (census.truth.by_redis) {
    view.session = lease_view(input, member);
  } else {
    const std::string latest = latest_session(input.snapshot, member);
    view.session = session_view(input, latest);
    const std::string earlier = earlier_session(input.snapshot, member, latest);
    if (!earlier.empty()) view.earlier = session_view(input, earlier);
  }
  view.note = client_note(input, census, member);
  mark_call_site(input, member, view);
  view.tooltip = view.id + "  " + view.title + "\n" + view.detail + "\n" + view.quote;
  if (!view.line.empty()) view.tooltip += "\n" + view.line;
  if (!view.reply.text.empty()) view.tooltip += "\n" + view.reply.text;
  if (!view.note.empty()) view.tooltip += "\n" + view.note.front();
  view.identity = identity_texts(input, row);
  if (!view.identity.empty()) view.tooltip += "\n" + view.identity.front();
  return view;
}

}  // namespace lockstep::scene
