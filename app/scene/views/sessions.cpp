// Which session and server a client's wire leads to, and what its labels say.
#include "scene/views/sessions.h"
#include "scenario/actions.h"
#include "scene/leadership.h"
#include "scene/views/connections.h"
#include "scene/views/parts.h"

namespace lockstep::views {
namespace {

using scene::Role;

/// The server of a link of this client that the step names; empty if it names none.
std::string named_server(const Sheet& sheet, const std::string& client) {
  for (const auto& [id, link] : sheet.moment.snapshot.links) {
    if (link.from != client && link.to != client) continue;
    const std::string& other = link.from == client ? link.to : link.from;
    if (sheet.moment.snapshot.servers.contains(other) && sheet.shown.has("/links/" + id)) return other;
  }
  return {};
}

SessionWords ended_session_words(const Sheet& sheet, const trace::SessionRow& session, const std::string& subject) {
  if (session.life == trace::SessionLife::kClosed) {
    const std::string closed = sheet.say("scene.state_closed");
    return {subject, closed, sheet.say("picture.session.closed"), closed};
  }
  const std::string expired = sheet.say("scene.state_expired");
  const std::string whole =
      sheet.shown.terms ? sheet.say("picture.model.expired", subject) : sheet.say("picture.session.expired");
  return {subject, expired, whole, "", Role::kDanger};
}

}  // namespace

bool is_timer_stopped(const Sheet& sheet, const trace::SessionRow& session) {
  const trace::Snapshot& snapshot = sheet.moment.snapshot;
  return session.expires_us < 0 || only_server_process(snapshot) != trace::Process::kRunning ||
         scene::leadership_in(snapshot, sheet.scenario()) != scene::Leadership::kWorks;
}

bool is_overdue(const Sheet& sheet, const trace::SessionRow& session) {
  if (session.life != trace::SessionLife::kLive || is_timer_stopped(sheet, session)) return false;
  return 2 * (sheet.moment.snapshot.time_us - session.heard_us) > session.timeout_us;
}

const trace::LinkRow* faulty_link(const Sheet& sheet, const std::string& client, const std::string& server) {
  for (const std::string& id : {scenario::one_way_link(client, server), scenario::one_way_link(server, client)}) {
    const trace::LinkRow* link = trace::find(sheet.moment.snapshot.links, id);
    if (link != nullptr && (link->cut || link->held) && !sheet.shown.withholds("/links/" + id)) return link;
  }
  return nullptr;
}

bool names_link(const Sheet& sheet, const std::string& client, const std::string& server) {
  return sheet.shown.has("/links/" + scenario::one_way_link(client, server)) ||
         sheet.shown.has("/links/" + scenario::one_way_link(server, client));
}

std::string shown_session(const Sheet& sheet, const std::string& client) {
  std::string named;
  std::string latest;
  for (const auto& [id, session] : sheet.moment.snapshot.sessions) {
    if (session.client != client) continue;
    if (sheet.shown.has("/sessions/" + id)) named = id;
    latest = session.life == trace::SessionLife::kClosed ? "" : id;
  }
  // In another system, a waiter may have no lease.
  if (!named.empty() || sheet.shown.terms) return named;
  return sheet.shown.has_client(client) && !sheet.shown.withholds("/sessions/" + latest) ? latest : "";
}

std::string connected_server(const Sheet& sheet, const std::string& client) {
  const trace::Snapshot& now = sheet.moment.snapshot;
  const trace::ClientRow* row = trace::find(now.clients, client);
  if (std::string named = named_server(sheet, client); !named.empty() || row == nullptr) return named;
  if (now.servers.empty() || (now.servers.size() > 1 && scene::has_independent_servers(sheet.scenario()))) return {};
  if (row->connection == trace::Connection::kConnected && row->process != trace::Process::kCrashed) return row->server;
  const std::string shown = shown_session(sheet, client);
  const trace::SessionRow* session = trace::find(now.sessions, shown.empty() ? row->session : shown);
  if (session == nullptr || (shown.empty() && session->life == trace::SessionLife::kClosed)) return {};
  if (!session->server.empty()) return session->server;
  if (now.servers.size() == 1) return now.servers.begin()->first;
  // Its last connection is drawn as closed.
  const auto is_own = [&](const trace::Event& event) { return event.lane == client; };
  const trace::Event connected = sheet.last_event(trace::EventKind::kConnected, is_own);
  if (connected.index == trace::kNoEvent) return {};
  return sheet.moment.run.snapshot(connected.index).clients.at(client).server;
}

std::optional<SessionWords> session_words(const Sheet& sheet, const std::string& client) {
  const std::string id = shown_session(sheet, client);
  const trace::SessionRow* session = trace::find(sheet.moment.snapshot.sessions, id);
  if (session == nullptr || !sheet.shown.has("/sessions/" + id)) return std::nullopt;
  const std::string subject = sheet.shown.terms ? sheet.shown.terms->lease : sheet.say("picture.session");
  if (session->life != trace::SessionLife::kLive) return ended_session_words(sheet, *session, subject);
  if (!sheet.shown.asks && is_overdue(sheet, *session)) {
    const TimeUs left_us = std::max(kSecond / 10, session->expires_us - sheet.moment.snapshot.time_us);
    const std::string left = seconds_text(left_us, sheet.look.language);
    const bool is_estimate = is_real(sheet.moment.run);
    const std::string state = sheet.say(is_estimate ? "picture.session.about_left" : "picture.session.left", left);
    const std::string whole = sheet.say(is_estimate ? "picture.session.left_about" : "picture.key.left", left);
    return SessionWords{subject, state, whole, state, Role::kWarn};
  }
  if (sheet.shown.is_steady) return std::nullopt;
  const std::string timeout = seconds_text(session->timeout_us, sheet.look.language);
  if (sheet.shown.terms) return SessionWords{subject, timeout, sheet.say("picture.slider", subject, timeout), timeout};
  const std::string state = sheet.say("picture.session.brief", timeout);
  return SessionWords{subject, state, sheet.say("picture.session.timeout", timeout), state};
}

void label_wire(const Sheet& sheet, Row& row) {
  if (!has_wire_labels(sheet)) return;
  const auto label = [](const std::string& id, Span words) {
    return Plate{.id = id, .lines = {{std::move(words)}}, .align = scene::Align::kCenter};
  };
  const std::string server = connected_server(sheet, row.client);
  const trace::LinkRow* faulty = server.empty() ? nullptr : faulty_link(sheet, row.client, server);
  if (faulty != nullptr && names_link(sheet, row.client, server)) {
    const bool is_cut_off = faulty->cut && link_fault(sheet.moment.snapshot, *faulty) == "picture.cut";
    row.above_wire.push_back(label(region_id(ThingKind::kLinkBand, scenario::one_way_link(row.client, server)),
                                   text_span(link_words(sheet, *faulty), Role::kWarn, Type::kSmall,
                                             is_cut_off ? sheet.say("picture.link.cut_brief") : "")));
  }
  const std::optional<SessionWords> words = session_words(sheet, row.client);
  const std::string session = shown_session(sheet, row.client);
  const std::string id = region_id(ThingKind::kSession, session);
  if (!words && sheet.shown.labels_parts && !session.empty() && row.above_wire.empty())
    row.above_wire.push_back(label(id, text_span(sheet.say("picture.session"), Role::kTextDim)));
  if (!words) return;
  if (!row.above_wire.empty()) {
    row.below_wire.push_back(label(id, text_span(words->whole, words->role, Type::kSmall, words->brief)));
    return;
  }
  row.above_wire.push_back(label(id, text_span(words->subject, Role::kTextDim)));
  row.below_wire.push_back(label(id, text_span(words->state, words->role)));
}

}  // namespace lockstep::views
