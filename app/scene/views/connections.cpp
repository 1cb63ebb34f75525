#include "scene/views/connections.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <vector>

#include "scenario/actions.h"
#include "scene/leadership.h"
#include "scene/views/parts.h"
#include "scene/views/routing.h"
#include "trace/quorum.h"

namespace lockstep::views {
namespace {

using scene::Role;

/// Nothing expires while the only server is stopped or an ensemble has no leader with a quorum.
bool is_timer_stopped(const Sheet& sheet, const trace::SessionRow& session) {
  const trace::Snapshot& snapshot = sheet.moment.snapshot;
  return session.expires_us < 0 || only_server_process(snapshot) != trace::Process::kRunning ||
         scene::leadership_in(snapshot, sheet.scenario()) != scene::Leadership::kWorks;
}

/// Client libraries send a heartbeat after a third of the timeout.
bool is_overdue(const Sheet& sheet, const trace::SessionRow& session) {
  if (session.life != trace::SessionLife::kLive || is_timer_stopped(sheet, session)) return false;
  return 2 * (sheet.moment.snapshot.time_us - session.heard_us) > session.timeout_us;
}

std::string seconds_left(const Sheet& sheet, const trace::SessionRow& session) {
  const TimeUs left_us = std::max(kSecond / 10, session.expires_us - sheet.moment.snapshot.time_us);
  return seconds_text(left_us, sheet.look.language);
}

scene::Point point_between(scene::Point from, scene::Point to, float share) {
  return {std::lerp(from.x, to.x, share), std::lerp(from.y, to.y, share)};
}

/// Draws one client's line and timer.
class ConnectionView {
 public:
  ConnectionView(Sheet& sheet, const std::string& client, const ConnectionPlace& place)
      : sheet_(sheet),
        now_(sheet.moment.snapshot),
        u_(sheet.u),
        client_(client),
        server_(connected_server(sheet, client)),
        session_id_(shown_session(sheet, client)),
        session_(trace::find(now_.sessions, session_id_)),
        place_(place),
        hue_{Role::kIdentity, sheet.identity(client)},
        heartbeat_(recent_heartbeat()) {}

  void draw() {
    if (!server_.empty() && sheet_.shown.has_client(client_)) add_line();
    if (session_ != nullptr) add_timer();
  }

 private:
  std::string outbound() const { return scenario::one_way_link(client_, server_); }
  std::string inbound() const { return scenario::one_way_link(server_, client_); }
  bool names_link() const {
    return sheet_.shown.has("/links/" + outbound()) || sheet_.shown.has("/links/" + inbound());
  }
  bool names_session() const { return sheet_.shown.has("/sessions/" + session_id_); }

  scene::Rect timer_rect() const {
    const float radius = kTimerRadiusEm * u_;
    return {place_.to.x - radius, place_.to.y - radius, 2 * radius, 2 * radius};
  }
  /// Beside a tree, the line runs from right to left, and the client's chip has all the words.
  bool is_level() const { return sheet_.shown.view == Kind::kTree; }
  scene::Point line_end() const {
    if (session_ == nullptr) return place_.to;
    return is_level() ? scene::Point{timer_rect().right(), place_.to.y} : scene::Point{place_.to.x, timer_rect().y};
  }

  const trace::LinkRow* faulty_link() const {
    for (const std::string& id : {outbound(), inbound()}) {
      const trace::LinkRow* link = trace::find(now_.links, id);
      if (link != nullptr && (link->cut || link->held) && !sheet_.shown.withholds("/links/" + id)) return link;
    }
    return nullptr;
  }

  bool is_open() const {
    const trace::ClientRow* row = trace::find(now_.clients, client_);
    if (row == nullptr || row->process == trace::Process::kCrashed) return false;
    const trace::SessionRow* current = trace::find(now_.sessions, row->session);
    // A running client notices at once if its server closes the connection. One without a leader may keep it open.
    const bool has_ended = row->process == trace::Process::kPaused && current != nullptr &&
                           current->life != trace::SessionLife::kLive &&
                           !sheet_.shown.withholds("/sessions/" + row->session);
    const trace::ServerRow* server = trace::find(now_.servers, server_);
    // Its client may have a new session, but the line ends at the one that is shown.
    const bool shows_old_session = session_ != nullptr && session_->life != trace::SessionLife::kLive;
    if (has_ended || shows_old_session || (server != nullptr && server->process == trace::Process::kCrashed))
      return false;
    // The server has a new session before its client learns of it.
    const bool is_new = row->connection == trace::Connection::kConnecting && row->session.empty();
    return row->connection == trace::Connection::kConnected || is_new;
  }

  /// The event of the heartbeat that is on the line now; kNoEvent if there is none.
  int64_t recent_heartbeat() const {
    const trace::Trace& run = sheet_.moment.run;
    if (!sheet_.shown.time_flows || sheet_.moment.position < 0) return trace::kNoEvent;
    // In the still picture of an expiry or a grant, a dot would be taken for a notification.
    const int64_t position = sheet_.moment.position;
    if (now_.time_us == run.time_at(position) && trace::is_mark(run.kind_at(position))) return trace::kNoEvent;
    for (int64_t index = sheet_.moment.position; index >= 0; --index) {
      if (now_.time_us - run.time_at(index) >= kHeartbeatShownUs) break;
      if (run.kind_at(index) != trace::EventKind::kArrived || run.lane_at(index) != server_) continue;
      const trace::EventData data = run.event(index).data;
      if (data.peer == client_ && data.what == "ping") return index;
    }
    return trace::kNoEvent;
  }

  void add_line() {
    const bool is_subject = names_link() || names_session() || sheet_.shown.view == Kind::kServers;
    std::vector<std::string> pointers;
    if (names_link() || sheet_.shown.view == Kind::kServers) {
      for (const std::string& id : {outbound(), inbound()})
        pointers.insert(pointers.end(), {"/links/" + id, "/links/" + id + "/cut"});
    }
    if (sheet_.shown.view == Kind::kServers) pointers.push_back("/clients/" + client_ + "/server");
    const trace::LinkRow* faulty = faulty_link();
    scene::Stroke stroke = {hue_, (is_subject ? kWireEm : kHairlineEm) * u_};
    if (!is_open()) stroke = {ink_of(Role::kTextDim), stroke.width, scene::LineStyle::kDashed};
    if (faulty != nullptr)
      stroke = {ink_of(Role::kWarn), stroke.width, faulty->cut ? scene::LineStyle::kDotted : scene::LineStyle::kSolid};
    if (!is_subject) stroke.ink.opacity = kImplicitOpacity;

    const std::string id = region_id(ThingKind::kLinkBand, outbound());
    scene::Rect rect = {place_.from.x - u_, place_.from.y, 2 * u_, std::max(0.0F, line_end().y - place_.from.y)};
    if (is_level()) rect = {line_end().x, place_.from.y - u_, place_.from.x - line_end().x, 2 * u_};
    sheet_.add(id, rect, std::move(pointers), [&](scene::Canvas& canvas) {
      canvas.path({place_.from, line_end()}, stroke, 0.4F * u_);
      if (faulty != nullptr) draw_fault(canvas, *faulty);
      if (faulty != nullptr || heartbeat_ == trace::kNoEvent) return;
      const TimeUs age_us = now_.time_us - sheet_.moment.run.time_at(heartbeat_);
      const float share = static_cast<float>(age_us) / static_cast<float>(kHeartbeatShownUs);
      canvas.circle(point_between(place_.from, line_end(), share), 0.27F * u_, hue_);
    });
    if (place_.server) sheet_.connectors.push_back({id, client_, session_ == nullptr ? *place_.server : timer_rect()});
  }

  /// A cross on a cut line, or a barrier on a held one, with the messages that wait at it.
  void draw_fault(scene::Canvas& canvas, const trace::LinkRow& link) const {
    constexpr float kAboveTimerEm = 1.5F;
    const scene::Point end = line_end();
    const float length = std::max(u_, is_level() ? place_.from.x - end.x : end.y - place_.from.y);
    const float share = std::max(0.5F, 1 - kAboveTimerEm * u_ / length);
    const scene::Point at = point_between(place_.from, end, share);
    const scene::Stroke mark = {ink_of(Role::kWarn), 0.16F * u_};
    if (link.cut) {
      canvas.cross(at, 0.8F * u_, mark);
    } else if (is_level()) {
      canvas.line({at.x, at.y - 0.6F * u_}, {at.x, at.y + 0.6F * u_}, mark);
    } else {
      canvas.line({at.x - 0.6F * u_, at.y}, {at.x + 0.6F * u_, at.y}, mark);
    }
    const float step = 0.85F * u_ / length;
    const bool has_room = length >= 2.3F * u_;
    if (has_room && has_waiting_message(outbound())) draw_packet(canvas, point_between(place_.from, end, share - step));
    if (has_room && link.from == server_ && names_link() && !is_level()) draw_passing_requests(canvas, share, step);
    if (has_room && has_waiting_message(inbound())) draw_packet(canvas, point_between(place_.from, end, share + step));
    // A fault in one direction has an arrow that runs into it from the sender's side.
    const trace::LinkRow* back = trace::find(now_.links, scenario::one_way_link(link.to, link.from));
    if (has_room && back != nullptr && !back->cut && !back->held &&
        !has_waiting_message(scenario::one_way_link(link.from, link.to))) {
      const float side = link.from == client_ ? -step : step;
      canvas.line(point_between(place_.from, end, share + 1.5F * side),
                  point_between(place_.from, end, share + 0.6F * side), {hue_, kWireEm * u_}, 0.6F * u_);
    }
    if (!names_link() || is_level() || (sheet_.shown.is_steady && place_.server))
      return;  // Then the chip has the words.
    const float room = place_.server ? sheet_.look.size.w : place_.label_room + 0.2F * u_;
    std::string words = link_words(sheet_, link, room);
    // The next client's line is less than a word away.
    const float pitch = room + 0.7F * u_;
    if (sheet_.shown.is_steady && sheet_.width(words, sheet_.small) > pitch)
      words = sheet_.say(link.cut ? "picture.link.cut_brief" : "picture.link.delayed_brief");
    const float wide = sheet_.width(words, sheet_.small);
    const float x = std::min(at.x + 0.95F * u_, sheet_.look.size.w - wide);
    canvas.text({x, at.y - 0.6F * u_, wide, 1.2F * u_}, words, {sheet_.small, ink_of(Role::kWarn)});
  }

  /// Only the replies fail, so an arrow beside the fault leads on to the server, with the request that is on it.
  void draw_passing_requests(scene::Canvas& canvas, float share, float step) const {
    constexpr float kAsideEm = 1.05F;
    const auto beside = [&](float along) {
      const scene::Point on_line = point_between(place_.from, line_end(), std::clamp(along, 0.0F, 1.0F));
      return scene::Point{on_line.x - kAsideEm * u_, on_line.y};
    };
    canvas.line(beside(share - 1.4F * step), beside(share + 1.6F * step), {hue_, kWireEm * u_}, 0.5F * u_);
    if (has_request_on_way()) draw_packet(canvas, beside(share - 0.3F * step));
  }

  bool has_waiting_message(const std::string& id) const {
    const trace::LinkRow* link = trace::find(now_.links, id);
    return link != nullptr && (link->cut || link->held) &&
           std::any_of(now_.messages.begin(), now_.messages.end(),
                       [&](const auto& entry) { return entry.second.link == id; });
  }

  /// The link fails only in the other direction, so it will arrive.
  bool has_request_on_way() const {
    return std::any_of(now_.messages.begin(), now_.messages.end(), [&](const auto& entry) {
      return entry.second.link == outbound() && !entry.second.what.starts_with("ping");
    });
  }

  void draw_packet(scene::Canvas& canvas, scene::Point at) const {
    const scene::Rect envelope = {at.x - 0.45F * u_, at.y - 0.29F * u_, 0.9F * u_, 0.58F * u_};
    canvas.box(envelope, 0.08F * u_, hue_);
    const scene::Rect flap = envelope.inset(0.08F * u_);
    const scene::Stroke fold = {ink_of(Role::kBackground), 0.07F * u_};
    canvas.line({flap.x, flap.y}, {at.x, at.y + 0.05F * u_}, fold);
    canvas.line({flap.right(), flap.y}, {at.x, at.y + 0.05F * u_}, fold);
  }

  /// A heartbeat refills the timer when it is seen to arrive.
  float shown_share() const {
    if (session_->life == trace::SessionLife::kLive && is_timer_stopped(sheet_, *session_)) return 1;
    const bool is_on_its_way = heartbeat_ != trace::kNoEvent && session_->life == trace::SessionLife::kLive &&
                               session_->heard_us == sheet_.moment.run.time_at(heartbeat_);
    if (!is_on_its_way) return time_left(*session_, now_.time_us);
    const trace::Snapshot before = sheet_.moment.run.snapshot(heartbeat_ - 1);
    const trace::SessionRow* earlier = trace::find(before.sessions, session_id_);
    return time_left(earlier != nullptr ? *earlier : *session_, now_.time_us);
  }

  /// Empty if they do not fit into `room`.
  std::string timer_words(const scene::Canvas& canvas, float room) const {
    const auto fitting = [&](const std::string& full, const std::string& brief, const std::string& least) {
      const std::string_view words = canvas.first_fitting({full, brief, least}, sheet_.small, room);
      return sheet_.width(words, sheet_.small) <= room ? std::string(words) : "";
    };
    const std::optional<Terms>& terms = sheet_.shown.terms;
    if (terms && session_->life == trace::SessionLife::kExpired)
      return fitting(sheet_.say("picture.model.expired", terms->lease), sheet_.say("scene.state_expired"), "");
    if (session_->life == trace::SessionLife::kExpired)
      return fitting(sheet_.say("picture.session.expired"), sheet_.say("scene.state_expired"), "");
    if (session_->life == trace::SessionLife::kClosed)
      return fitting(sheet_.say("picture.session.closed"), sheet_.say("scene.state_closed"), "");
    if (const std::string countdown = countdown_words(sheet_, *session_); !countdown.empty())
      return fitting(countdown, seconds_left(sheet_, *session_), "");
    if (sheet_.shown.is_steady) return {};
    const std::string timeout = seconds_text(session_->timeout_us, sheet_.look.language);
    if (terms) return fitting(sheet_.say("picture.slider", terms->lease, timeout), timeout, "");
    return fitting(sheet_.say("picture.session.timeout", timeout), sheet_.say("picture.session.brief", timeout),
                   timeout);
  }

  void add_timer() {
    const std::string pointer = "/sessions/" + session_id_;
    const bool is_named = names_session();
    const bool has_expired = session_->life == trace::SessionLife::kExpired;
    scene::Stroke stroke = {hue_, (is_named ? 0.22F : 0.14F) * u_};
    if (is_overdue(sheet_, *session_)) stroke.ink = ink_of(Role::kWarn);
    if (is_timer_stopped(sheet_, *session_)) stroke.ink = ink_of(Role::kTextDim);
    if (!is_named) stroke.ink.opacity = kImplicitOpacity;
    std::vector<std::string> pointers;
    if (is_named) pointers = {pointer, pointer + "/life", pointer + "/timeout_us", pointer + "/heard_us"};
    const scene::Rect ring = timer_rect();
    sheet_.add(region_id(ThingKind::kSession, session_id_), ring, std::move(pointers), [&](scene::Canvas& canvas) {
      draw_timer(sheet_, canvas, place_.to, shown_share(), stroke);
      if (!is_named || is_level()) return;
      const Role role = has_expired ? Role::kDanger : is_overdue(sheet_, *session_) ? Role::kWarn : Role::kTextDim;
      const float line = sheet_.line_em(1.2F) * u_;
      if (const std::string words = timer_words(canvas, place_.label_room); !words.empty()) {
        canvas.text({ring.right() + 0.3F * u_, place_.to.y + 0.15F * u_, place_.label_room, line}, words,
                    {sheet_.small, ink_of(role)});
      } else if (sheet_.shown.is_steady && !sheet_.look.on_phone()) {
        canvas.text({place_.to.x - place_.room_below / 2, ring.bottom(), place_.room_below, line},
                    timer_words(canvas, place_.room_below), centered(sheet_.small, ink_of(role)));
      }
    });
  }

  Sheet& sheet_;
  const trace::Snapshot& now_;
  const float u_;
  const std::string& client_;
  const std::string server_;
  const std::string session_id_;
  const trace::SessionRow* session_;
  const ConnectionPlace& place_;
  const scene::Ink hue_;
  const int64_t heartbeat_;
};

/// The server of a link of this client that the step names; empty if it names none.
std::string named_server(const Sheet& sheet, const std::string& client) {
  for (const auto& [id, link] : sheet.moment.snapshot.links) {
    if (link.from != client && link.to != client) continue;
    const std::string& other = link.from == client ? link.to : link.from;
    if (sheet.moment.snapshot.servers.contains(other) && sheet.shown.has("/links/" + id)) return other;
  }
  return {};
}

}  // namespace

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

void add_connection(Sheet& sheet, const std::string& client, const ConnectionPlace& place) {
  ConnectionView(sheet, client, place).draw();
}

void add_connections_to_masters(Sheet& sheet, const std::string& client, scene::Point from, size_t rank, size_t count) {
  constexpr float kFirstRailEm = 0.9F;
  constexpr float kBetweenRailsEm = 0.35F;
  const trace::Snapshot& now = sheet.moment.snapshot;
  const float u = sheet.u;
  const float width = kHairlineEm * u;
  const scene::Stroke open = {{Role::kIdentity, sheet.identity(client)}, width};
  std::vector<std::string> pointers;
  for (const auto& [id, server] : now.servers) {
    for (const std::string& link : {scenario::one_way_link(client, id), scenario::one_way_link(id, client)})
      pointers.push_back("/links/" + link);
  }
  const Sprite* first = sheet.picture.find(region_id(ThingKind::kServer, now.servers.begin()->first));
  if (first == nullptr) return;
  const float top = first->rect.y;
  const float rail = top - (kFirstRailEm + kBetweenRailsEm * static_cast<float>(rank)) * u;
  if (rail <= from.y) return;
  const std::string id = region_id(ThingKind::kLinkBand, scenario::one_way_link(client, "masters"));
  sheet.add(id, {from.x - u, from.y, 2 * u, rail - from.y}, std::move(pointers), [&](scene::Canvas& canvas) {
    canvas.path({from, {from.x, rail}}, open, 0);
    float left = from.x;
    float right = from.x;
    for (const auto& [name, server] : now.servers) {
      const scene::Rect card = sheet.picture.find(region_id(ThingKind::kServer, name))->rect;
      const float x = card.x + card.w * static_cast<float>(rank + 1) / static_cast<float>(count + 1);
      left = std::min(left, x);
      right = std::max(right, x);
      const bool is_blocked = trace::is_blocked(now, client, name) || trace::is_blocked(now, name, client);
      scene::Stroke stroke = open;
      if (server.process == trace::Process::kCrashed)
        stroke = {ink_of(Role::kTextDim), width, scene::LineStyle::kDashed};
      if (is_blocked) stroke = {ink_of(Role::kWarn), width, scene::LineStyle::kDotted};
      canvas.line({x, rail}, {x, top}, stroke);
      canvas.circle({x, rail}, 0.12F * u, open.ink);
      if (is_blocked) canvas.cross({x, top - 0.4F * u}, 0.5F * u, {ink_of(Role::kWarn), 0.12F * u});
    }
    canvas.line({left, rail}, {right, rail}, open);
  });
}

const Sprite* connection_of(const Picture& picture, const std::string& client) {
  const std::string prefix = region_id(ThingKind::kLinkBand, scenario::one_way_link(client, ""));
  const auto found = std::find_if(picture.sprites.begin(), picture.sprites.end(),
                                  [&](const Sprite& one) { return one.id.starts_with(prefix); });
  return found == picture.sprites.end() ? nullptr : &*found;
}

void start_connections_below(Sheet& sheet, scene::Rect plate) {
  for (Sprite& sprite : sheet.picture.sprites) {
    if (!stands_for(sprite.id, ThingKind::kLinkBand)) continue;
    std::vector<scene::Point>& line = std::get<scene::Path>(sprite.shapes.front()).points;
    if (line.front().x == line.back().x && passes_through(line.front(), line.back(), plate))
      line.front().y = std::min(plate.bottom(), line.back().y);
  }
}

void draw_timer(const Sheet& sheet, scene::Canvas& canvas, scene::Point center, float share, scene::Stroke stroke) {
  constexpr int kSegments = 20;  // always as many, so that one timer can turn into another
  constexpr float kLeastShare = 0.01F;
  const float radius = kTimerRadiusEm * sheet.u - stroke.width / 2;
  canvas.circle(center, radius, ink_of(Role::kBackground), {ink_of(Role::kLine), stroke.width});
  if (share < kLeastShare) return;
  std::vector<scene::Point> arc;
  for (int index = 0; index <= kSegments; ++index) {
    const float angle = 2 * std::numbers::pi_v<float> * share * static_cast<float>(index) / kSegments;
    arc.push_back({center.x + radius * std::sin(angle), center.y - radius * std::cos(angle)});
  }
  canvas.path(std::move(arc), stroke, 0);
}

std::string countdown_words(const Sheet& sheet, const trace::SessionRow& session) {
  if (sheet.shown.asks || !is_overdue(sheet, session)) return {};
  const bool is_estimate = is_real(sheet.moment.run);
  return sheet.say(is_estimate ? "picture.session.left_about" : "picture.key.left", seconds_left(sheet, session));
}

}  // namespace lockstep::views
