#include "scene/views/connections.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "scenario/actions.h"
#include "scene/leadership.h"
#include "scene/views/curves.h"
#include "scene/views/parts.h"
#include "scene/views/sessions.h"
#include "trace/quorum.h"

namespace lockstep::views {
namespace {

using scene::Role;

constexpr float kPacketDistanceEm = 1.15F;

/// The clients of one server share its right edge, in the order of their rows.
scene::Point port_on(scene::Rect server, size_t rank, size_t count) {
  return {server.right(), server.y + server.h * (static_cast<float>(rank) + 0.5F) / static_cast<float>(count)};
}

/// Scissors on a wire.
void draw_cut(const Sheet& sheet, scene::Canvas& canvas, scene::Point at) {
  canvas.circle(at, sheet.small.px / 2, ink_of(Role::kBackground));
  draw_icon(canvas, scene::Glyph::kScissors, at, sheet.small.px, ink_of(Role::kWarn));
}

/// Draws one client's wire and ring.
class ConnectionView {
 public:
  ConnectionView(Sheet& sheet, const ConnectionPlace& place)
      : sheet_(sheet),
        now_(sheet.moment.snapshot),
        u_(sheet.u),
        client_(place.client),
        server_(connected_server(sheet, client_)),
        session_id_(shown_session(sheet, client_)),
        session_(trace::find(now_.sessions, session_id_)),
        place_(place),
        hue_(sheet.hue(client_)),
        heartbeat_(recent_heartbeat()) {}

  /// `port` is where the wire reaches one of several servers.
  void draw(std::optional<scene::Point> port) {
    if (!server_.empty()) add_wire(port);
    add_stems();
    if (session_ != nullptr) add_ring();
  }

 private:
  std::string outbound() const { return scenario::one_way_link(client_, server_); }
  std::string inbound() const { return scenario::one_way_link(server_, client_); }
  bool names_session() const { return sheet_.shown.has("/sessions/" + session_id_); }
  float ring_edge() const { return place_.ring.x + (session_ == nullptr ? 0 : kRingRadiusEm * u_); }
  /// At this share of the way from the card to the ring.
  scene::Point on_wire(float share) const { return {std::lerp(place_.card.x, ring_edge(), share), place_.card.y}; }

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

  void add_wire(std::optional<scene::Point> port) {
    const bool is_named = names_link(sheet_, client_, server_) || sheet_.shown.has_servers();
    std::vector<std::string> pointers;
    if (is_named) {
      for (const std::string& id : {outbound(), inbound()})
        pointers.insert(pointers.end(), {"/links/" + id, "/links/" + id + "/cut"});
    }
    if (sheet_.shown.has_servers()) pointers.push_back("/clients/" + client_ + "/server");
    const trace::LinkRow* faulty = faulty_link(sheet_, client_, server_);
    scene::Stroke stroke = {hue_, (is_named || names_session() ? kWireEm : kOutlineEm) * u_};
    if (!is_open()) stroke = {ink_of(Role::kTextDim), stroke.width, scene::LineStyle::kDashed};
    if (faulty != nullptr)
      stroke = {ink_of(Role::kWarn), stroke.width, faulty->cut ? scene::LineStyle::kDotted : scene::LineStyle::kSolid};
    if (!is_named && !names_session() && faulty == nullptr) stroke.ink.opacity = kImplicitOpacity;

    Way way = {place_.card, place_.ring};
    if (port) {
      if (std::abs(port->y - place_.ring.y) < kArrowEm * u_) port->y = place_.ring.y;
      const Way curve = s_curve({place_.ring.x - kRingRadiusEm * u_, place_.ring.y}, *port, place_.curves->x - port->x);
      way.insert(way.end(), curve.begin(), curve.end());
    }
    const scene::Rect rect = {ring_edge(), place_.card.y - kArrowEm * u_, place_.card.x - ring_edge(),
                              2 * kArrowEm * u_};
    sheet_.add(region_id(ThingKind::kLinkBand, outbound()), rect, std::move(pointers), [&](scene::Canvas& canvas) {
      canvas.path(way, stroke, 0);
      if (faulty != nullptr) return draw_fault(canvas, *faulty);
      if (heartbeat_ == trace::kNoEvent) return;
      const TimeUs age_us = now_.time_us - sheet_.moment.run.time_at(heartbeat_);
      canvas.circle(on_wire(static_cast<float>(age_us) / static_cast<float>(kHeartbeatShownUs)), kHeartbeatEm * u_,
                    hue_);
    });
  }

  /// Scissors on a cut wire, or a barrier on a held one, with the messages that wait at it.
  void draw_fault(scene::Canvas& canvas, const trace::LinkRow& link) const {
    const scene::Point at = on_wire(0.5F);
    if (link.cut) {
      draw_cut(sheet_, canvas, at);
    } else {
      canvas.line({at.x, at.y - kBarrierEm * u_}, {at.x, at.y + kBarrierEm * u_}, {ink_of(Role::kWarn), kMarkEm * u_});
    }
    if (place_.card.x - ring_edge() < kWireWithPacketsEm * u_) return;
    if (has_waiting_message(outbound()) || has_request_on_way())
      draw_packet(canvas, {at.x + kPacketDistanceEm * u_, at.y});
    if (has_waiting_message(inbound())) draw_packet(canvas, {at.x - kPacketDistanceEm * u_, at.y});
    // A fault in one direction has an arrow that runs into it from the sender's side.
    const trace::LinkRow* back = trace::find(now_.links, scenario::one_way_link(link.to, link.from));
    if (back == nullptr || back->cut || back->held || has_waiting_message(scenario::one_way_link(link.from, link.to)))
      return;
    const float side = link.from == client_ ? u_ : -u_;
    canvas.line({at.x + 1.6F * side, at.y}, {at.x + 0.8F * side, at.y}, {hue_, kWireEm * u_}, kArrowEm * u_);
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

  /// A heartbeat refills the ring when it is seen to arrive.
  float shown_share() const {
    if (session_->life == trace::SessionLife::kLive && is_timer_stopped(sheet_, *session_)) return 1;
    const bool is_on_its_way = heartbeat_ != trace::kNoEvent && session_->life == trace::SessionLife::kLive &&
                               session_->heard_us == sheet_.moment.run.time_at(heartbeat_);
    if (!is_on_its_way) return time_left(*session_, now_.time_us);
    const trace::Snapshot before = sheet_.moment.run.snapshot(heartbeat_ - 1);
    const trace::SessionRow* earlier = trace::find(before.sessions, session_id_);
    return time_left(earlier != nullptr ? *earlier : *session_, now_.time_us);
  }

  /// The client's nodes hang on its ring, one behind the other. Those of a deadlock are part of its red cycle.
  void add_stems() {
    if (place_.nodes.empty()) return;
    const float y = place_.ring.y;
    sheet_.add("band/stem/" + client_, {place_.ring.x, y, 0, 0}, {}, [&](scene::Canvas& canvas) {
      float x = place_.ring.x;
      for (auto node = place_.nodes.rbegin(); node != place_.nodes.rend(); ++node) {
        scene::Stroke stroke = {node->frame.ink, kOutlineEm * u_, node->frame.style};
        if (place_.is_deadlocked && node != place_.nodes.rbegin()) stroke = {ink_of(Role::kDanger), kMarkEm * u_};
        canvas.line({x, y}, {node->cell.right(), y}, stroke);
        x = node->cell.x;
      }
    });
  }

  void add_ring() {
    const std::string pointer = "/sessions/" + session_id_;
    scene::Stroke stroke = {hue_, (names_session() ? kRingStrokeEm : kMarkEm) * u_};
    if (is_overdue(sheet_, *session_)) stroke.ink = ink_of(Role::kWarn);
    if (is_timer_stopped(sheet_, *session_)) stroke.ink = ink_of(Role::kTextDim);
    if (!names_session()) stroke.ink.opacity = kImplicitOpacity;
    std::vector<std::string> pointers;
    if (names_session()) pointers = {pointer, pointer + "/life", pointer + "/timeout_us", pointer + "/heard_us"};
    const float radius = kRingRadiusEm * u_;
    sheet_.add(region_id(ThingKind::kSession, session_id_),
               scene::Rect{place_.ring.x, place_.ring.y, 0, 0}.inset(-radius), std::move(pointers),
               [&](scene::Canvas& canvas) { draw_ring(canvas, place_.ring, radius, shown_share(), stroke); });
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

/// A client of independent Redis masters has a wire to each. They branch from one bus, the `rank`-th of `count`.
void add_bus(Sheet& sheet, const ConnectionPlace& place, size_t rank, size_t count) {
  const trace::Snapshot& now = sheet.moment.snapshot;
  const std::string& client = place.client;
  const scene::Stroke open = {sheet.hue(client), kOutlineEm * sheet.u};
  std::vector<std::string> pointers;
  for (const auto& [id, server] : now.servers) {
    for (const std::string& link : {scenario::one_way_link(client, id), scenario::one_way_link(id, client)})
      pointers.push_back("/links/" + link);
  }
  const scene::Rect area = *place.curves;
  const float bus = area.right() - area.w / 2 * static_cast<float>(rank) / static_cast<float>(count);
  const scene::Rect rect = {bus, place.card.y - kArrowEm * sheet.u, place.card.x - bus, 2 * kArrowEm * sheet.u};
  const std::string id = region_id(ThingKind::kLinkBand, scenario::one_way_link(client, "masters"));
  sheet.add(id, rect, std::move(pointers), [&](scene::Canvas& canvas) {
    canvas.path({place.card, {bus, place.card.y}}, open, 0);
    float top = place.card.y;
    float bottom = top;
    for (const auto& [name, server] : now.servers) {
      const scene::Point port = port_on(sheet.picture.find(region_id(ThingKind::kServer, name))->rect, rank, count);
      top = std::min(top, port.y);
      bottom = std::max(bottom, port.y);
      const bool is_blocked = trace::is_blocked(now, client, name) || trace::is_blocked(now, name, client);
      scene::Stroke stroke = open;
      if (server.process == trace::Process::kCrashed)
        stroke = {ink_of(Role::kTextDim), open.width, scene::LineStyle::kDashed};
      if (is_blocked) stroke = {ink_of(Role::kWarn), open.width, scene::LineStyle::kDotted};
      canvas.line({bus, port.y}, port, stroke);
      canvas.circle({bus, port.y}, kMarkEm * sheet.u, open.ink);
      if (is_blocked)
        canvas.cross({area.x + area.w / 4, port.y}, kArrowEm * sheet.u,
                     {ink_of(Role::kWarn), kStrongOutlineEm * sheet.u});
    }
    canvas.line({bus, top}, {bus, bottom}, open);
  });
}

/// Among many clients, only the first few that think they hold the lock have a bus.
void add_buses(Sheet& sheet, std::vector<ConnectionPlace> places) {
  constexpr size_t kBusesMax = 3;
  const bool is_crowded = places.size() > kBusesMax;
  std::erase_if(places, [&](const ConnectionPlace& place) {
    return is_crowded && !trace::believes_to_hold(sheet.moment.snapshot.clients.at(place.client));
  });
  const size_t count = std::min(kBusesMax, places.size());
  for (size_t rank = 0; rank < count; ++rank) {
    const trace::Process process = sheet.moment.snapshot.clients.at(places[rank].client).process;
    if (process != trace::Process::kNotStarted && process != trace::Process::kCrashed)
      add_bus(sheet, places[rank], rank, count);
  }
}

}  // namespace

void add_connections(Sheet& sheet, const std::vector<ConnectionPlace>& places) {
  if (places.empty()) return;
  const bool has_servers = places.front().curves.has_value();
  if (has_servers && sheet.moment.snapshot.servers.size() > 1 && scene::has_independent_servers(sheet.scenario()))
    return add_buses(sheet, places);
  std::vector<std::string> servers;
  servers.reserve(places.size());
  for (const ConnectionPlace& place : places) servers.push_back(connected_server(sheet, place.client));
  for (auto server = servers.begin(); server != servers.end(); ++server) {
    std::optional<scene::Point> port;
    if (const Sprite* card = sheet.picture.find(region_id(ThingKind::kServer, *server))) {
      port = port_on(card->rect, static_cast<size_t>(std::count(servers.begin(), server, *server)),
                     static_cast<size_t>(std::count(servers.begin(), servers.end(), *server)));
    }
    ConnectionView(sheet, places[static_cast<size_t>(server - servers.begin())]).draw(port);
  }
}

const Sprite* connection_of(const Picture& picture, const std::string& client) {
  const std::string prefix = region_id(ThingKind::kLinkBand, scenario::one_way_link(client, ""));
  const auto found = std::find_if(picture.sprites.begin(), picture.sprites.end(),
                                  [&](const Sprite& one) { return one.id.starts_with(prefix); });
  return found == picture.sprites.end() ? nullptr : &*found;
}

}  // namespace lockstep::views
