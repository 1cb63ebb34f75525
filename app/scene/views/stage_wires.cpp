// Draws what joins the plates of the stage: the gate, the ways of the writes, the connections and the watches.
#include <algorithm>

#include "scenario/client_spec.h"
#include "scene/views/connections.h"
#include "scene/views/curves.h"
#include "scene/views/parts.h"
#include "scene/views/stage_slots.h"
#include "scene/views/watches.h"

namespace lockstep::views {
namespace {

/// The wires run from left to right.
class StageWires {
  using Rect = scene::Rect;
  using Role = scene::Role;

 public:
  StageWires(Sheet& sheet, const Stage& stage, const StagePlaces& places)
      : sheet_(sheet), stage_(stage), places_(places), u_(sheet.u) {}

  void draw() {
    if (stage_.gate) draw_gate(*stage_.gate);
    std::vector<ConnectionPlace> connections;
    for (size_t row = 0; row < stage_.rows.size(); ++row) {
      if (stage_.rows[row].client.empty()) continue;
      if (!stage_.stores.empty()) draw_way(row);
      if (stage_.service) connections.push_back(connection_place(row));
    }
    if (!stage_.service) return;
    add_connections(sheet_, connections);
    draw_watches(sheet_, stage_.service->watches, watch_room(connections));
  }

 private:
  float gate_x() const { return places_.stores.front().x - sheet_.across(kGateDistanceEm); }
  /// The part of a store's side at which writes arrive.
  Rect entrance(size_t store) const {
    const Rect rect = places_.stores[store];
    const float inset = std::min(rect.h / 2, std::max(2 * sheet_.down(kCylinderCapEm), kFrameRadiusEm * u_));
    return {rect.x, rect.y + inset, 0, rect.h - 2 * inset};
  }

  /// It is solid if it checks writes, and otherwise only an outline.
  void draw_gate(const Gate& gate) {
    const float thick = (gate.is_subject || !gate.checks ? kGateEm : kMarkEm) * u_;
    const float overhang = kArrowEm * u_;
    const Rect bar = {gate_x() - thick / 2, entrance(0).y - overhang, thick, entrance(0).h + 2 * overhang};
    sheet_.add(region_id(ThingKind::kFence, "", "gate"), bar, {}, [&](scene::Canvas& canvas) {
      if (gate.checks) return canvas.box(bar, thick / 2, gate.ink);
      canvas.box(bar, thick / 2, {.opacity = 0}, {gate.ink, kOutlineEm * u_, scene::LineStyle::kDashed});
    });
  }

  /// From the card through its write to the gate, where the write enters, bounces or waits.
  void draw_way(size_t index) {
    const Row& row = stage_.rows[index];
    const float y = places_.cards[index].center().y;
    const scene::Point card = {places_.cards[index].right(), y};
    const scene::Ink hue = sheet_.hue(row.client);
    const std::string id = region_id(ThingKind::kWriteWay, row.client);
    if (queries_database(sheet_, row.client)) {
      const Rect door = entrance(places_.stores.size() - 1);
      const Way way = way_to(card, {door.x, std::clamp(y, door.y, door.bottom())}, kArrowEm * u_);
      return sheet_.add(id, {card.x, y, 0, 0}, {},
                        [&](scene::Canvas& canvas) { canvas.path(way, {hue, kWireEm * u_}, 0, kArrowEm * u_); });
    }
    if (row.arrival == Arrival::kNone) return draw_idle_way(row.client, card);
    const bool has_plate = stage_.has_write_column && !row.writes.empty();
    const scene::Point start = has_plate ? scene::Point{places_.slots.at(slot::kWrites).right(), y} : card;
    const float level = std::clamp(y, entrance(0).y, entrance(0).bottom());
    const scene::Point before_gate = {gate_x() - kGateEm * u_, level};
    const scene::Stroke solid = {hue, kWireEm * u_};
    const scene::Stroke mark = {ink_of(Role::kWarn), kMarkEm * u_};
    sheet_.add(id, {card.x, y, 0, 0}, {}, [&](scene::Canvas& canvas) {
      if (row.arrival == Arrival::kEnters) {
        canvas.path(way_to(start, {entrance(0).x, level}, entrance(0).x - before_gate.x), solid, 0, kArrowEm * u_);
      } else if (row.arrival == Arrival::kBounces) {
        const float back = std::min(u_, before_gate.x - places_.slots.at(slot::kApproach).x - kMarkEm * u_);
        Way way = way_to(start, before_gate, 0);
        way.push_back({before_gate.x - back, level - u_});
        canvas.path(way, solid, 0, kArrowEm * u_);
      } else {
        const scene::Point end = {(places_.slots.at(slot::kApproach).x + before_gate.x) / 2, y};
        canvas.path({start, end}, {hue, kWireEm * u_, scene::LineStyle::kDotted}, 0);
        if (row.arrival == Arrival::kHeld) canvas.line({end.x, y - kArrowEm * u_}, {end.x, y + kArrowEm * u_}, mark);
        if (row.arrival == Arrival::kLost) canvas.cross(end, kArrowEm * u_, mark);
      }
      if (has_plate) canvas.line(card, {places_.slots.at(slot::kWrites).x, y}, solid);
    });
  }

  /// A faint line, along which the client's writes will go.
  void draw_idle_way(const std::string& client, scene::Point card) {
    const bool has_room = stage_.has_write_column || !stage_.service;
    if (!has_room || sheet_.moment.snapshot.clients.at(client).process == trace::Process::kCrashed) return;
    if (scenario::spec_of(sheet_.scenario(), client).job.writes.empty()) return;
    const Rect door = entrance(0);
    const scene::Point end = {stage_.gate ? gate_x() - kGateEm * u_ : door.x,
                              std::clamp(card.y, door.y, door.bottom())};
    sheet_.add(region_id(ThingKind::kWriteWay, client), {card.x, card.y, 0, 0}, {}, [&](scene::Canvas& canvas) {
      canvas.path(way_to(card, end, 0), {ink_of(Role::kLine), kOutlineEm * u_}, 0);
    });
  }

  /// It bends only in the approach, where it meets no plate.
  Way way_to(scene::Point from, scene::Point to, float tail) const {
    Way way = s_curve({places_.slots.at(slot::kApproach).x, from.y}, to, tail);
    way.insert(way.begin(), from);
    return way;
  }

  ConnectionPlace connection_place(size_t index) const {
    const Row& row = stage_.rows[index];
    const Rect card = places_.cards[index];
    ConnectionPlace place = {row.client, {card.x, card.center().y}, {places_.slots.at(slot::kWire).x, card.center().y}};
    place.is_deadlocked = row.is_deadlocked;
    if (stage_.service->has_servers) place.curves = places_.slots.at(slot::kCurves);
    for (size_t lock = 0; lock < row.nodes.size(); ++lock) {
      if (!row.nodes[lock].empty()) place.nodes.push_back({places_.nodes[index][lock], *row.nodes[lock].back().frame});
    }
    return place;
  }

  WatchRoom watch_room(const std::vector<ConnectionPlace>& places) const {
    WatchRoom room;
    for (const ConnectionPlace& place : places) room.sessions[place.client] = place.ring;
    for (const auto& [id, rect] : places_.slots) {
      if (id.starts_with(slot::gutter(""))) room.gutters.push_back(rect);
      if (id == slot::kReach) room.reach = rect;
    }
    return room;
  }

  Sheet& sheet_;
  const Stage& stage_;
  const StagePlaces& places_;
  const float u_;
};

}  // namespace

void draw_wires(Sheet& sheet, const Stage& stage, StagePlaces places) {
  if (!sheet.densities.is_upright) return StageWires(sheet, stage, places).draw();
  // An upright stage is turned while its wires are drawn.
  const auto turn = [](std::vector<scene::Rect>& rects) {
    std::transform(rects.begin(), rects.end(), rects.begin(), transposed);
  };
  for (auto& [id, rect] : places.slots) rect = transposed(rect);
  std::for_each(places.nodes.begin(), places.nodes.end(), turn);
  turn(places.cards);
  turn(places.stores);
  transpose(sheet.picture);
  StageWires(sheet, stage, places).draw();
  transpose(sheet.picture);
}

}  // namespace lockstep::views
