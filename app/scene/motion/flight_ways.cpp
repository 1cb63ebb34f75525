#include "scene/motion/flight_ways.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <variant>

#include "scene/views/connections.h"
#include "scene/views/parts.h"
#include "scene/views/servers.h"

namespace lockstep::motion {
namespace {

using scene::ThingKind;
using Way = std::vector<scene::Point>;

/// Where a message leaves or reaches `own`, on its way to or from `other`: at its side, as level as can be.
scene::Point side_port(const scene::Rect& own, const scene::Rect& other) {
  const float y = other.h > own.h ? own.center().y : std::clamp(other.center().y, own.y, own.bottom());
  return {other.center().x < own.center().x ? own.x : own.right(), y};
}

float distance_between(scene::Point one, scene::Point other) { return std::hypot(other.x - one.x, other.y - one.y); }

/// The line that is the first shape of a connection or a watch; empty without one.
Way line_of(const views::Sprite* sprite) {
  const auto* path =
      sprite == nullptr || sprite->shapes.empty() ? nullptr : std::get_if<scene::Path>(&sprite->shapes.front());
  return path == nullptr ? Way() : path->points;
}

class WayFinder {
 public:
  WayFinder(const Flight& flight, const views::Sheet& sheet, const views::Picture& after)
      : flight_(flight), sheet_(sheet), before_(sheet.picture), after_(after) {}

  Way find() const {
    const views::Sprite* waiting = waiting_write(before_, flight_);
    const views::Sprite* from = waiting != nullptr ? waiting : sprite(flight_.from);
    const views::Sprite* to = sprite(flight_.to);
    const views::Sprite* gateway = sprite(scene::region_id(ThingKind::kGateway));
    const views::Sprite* device = nullptr;
    if (gateway != nullptr && scene::stands_for(flight_.to, ThingKind::kResource)) device = std::exchange(to, gateway);
    if (from == nullptr || to == nullptr) return {};
    Way way;
    if (to->id == views::kZooKeeperSprite) way = request_way();
    if (from->id == views::kZooKeeperSprite) way = notification_way();
    if (scene::stands_for(to->id, ThingKind::kServer)) way = way_to_server(*from, *to);
    if (way.empty()) way = {port_of(*from, *to), port_of(*to, *from)};
    if (scene::stands_for(to->id, ThingKind::kWrite)) way.back() = to->rect.center();
    if (flight_.bounces) {
      way.back() = at_gate(way.back());
    } else if (device != nullptr) {
      way.insert(way.end(), {to->rect.center(), {to->rect.center().x, device->rect.y}});
    }
    return way;
  }

 private:
  const views::Sprite* sprite(const std::string& id) const {
    return before_.find(id) != nullptr ? before_.find(id) : after_.find(id);
  }

  Way connection() const {
    const views::Sprite* line = views::connection_of(before_, flight_.client);
    return line_of(line != nullptr ? line : views::connection_of(after_, flight_.client));
  }

  scene::Point port_of(const views::Sprite& own, const views::Sprite& other) const {
    if (!before_.densities.is_upright) return side_port(own.rect, other.rect);
    const scene::Point turned = side_port(views::transposed(own.rect), views::transposed(other.rect));
    return {turned.y, turned.x};
  }

  /// Of the side that faces the clients.
  scene::Point middle_of_side(const views::Sprite& node) const {
    if (before_.densities.is_upright) return {node.rect.center().x, node.rect.bottom()};
    return {node.rect.right(), node.rect.center().y};
  }

  /// Along the wire, and on to the node if it changes one.
  Way request_way() const {
    Way way = connection();
    const views::Sprite* node = flight_.node.empty() ? nullptr : sprite(flight_.node);
    // A row that will move once it has the node is not beside it yet.
    const bool is_beside = node != nullptr && (before_.find(node->id) != nullptr || keeps_row());
    if (!way.empty() && is_beside) way.push_back(middle_of_side(*node));
    return way;
  }

  bool keeps_row() const {
    const std::string card = scene::region_id(ThingKind::kClient, flight_.client);
    return before_.find(card) != nullptr && after_.find(card) != nullptr &&
           views::intersects(before_.find(card)->rect, after_.find(card)->rect);
  }

  /// Back along the watch, and then along the wire.
  Way notification_way() const {
    Way way = connection();
    if (way.empty()) return way;
    const Way watch = line_of(before_.find(scene::region_id(ThingKind::kWatch, flight_.client)));
    way.insert(way.end(), watch.begin(), watch.end());
    const views::Sprite* node = flight_.node.empty() ? nullptr : before_.find(flight_.node);
    if (watch.empty() && node != nullptr) way.push_back(middle_of_side(*node));
    std::reverse(way.begin(), way.end());
    return way;
  }

  /// From another server through the gutter, or from a client along its wire or bus.
  Way way_to_server(const views::Sprite& from, const views::Sprite& server) const {
    if (scene::stands_for(from.id, ThingKind::kServer))
      return views::between_servers(before_, from, server, sheet_.across(views::kGutterEm));
    Way way = connection();
    if (way.empty() || server.rect.inset(-1).contains(way.back())) return way;
    way.resize(2);
    way.insert(way.end(), {{way.back().x, server.rect.center().y}, middle_of_side(server)});
    return way;
  }

  /// The point of the gate that is in front of this one of the resource.
  scene::Point at_gate(scene::Point entrance) const {
    const views::Sprite* gate = sprite(scene::region_id(ThingKind::kFence, "", "gate"));
    if (gate == nullptr) return entrance;
    return before_.densities.is_upright ? scene::Point{entrance.x, gate->rect.y}
                                        : scene::Point{gate->rect.x, entrance.y};
  }

  const Flight& flight_;
  const views::Sheet& sheet_;
  const views::Picture& before_;
  const views::Picture& after_;
};

}  // namespace

const views::Sprite* waiting_write(const views::Picture& picture, const Flight& flight) {
  if (!scene::stands_for(flight.to, scene::ThingKind::kResource) || !flight.reply.empty()) return nullptr;
  const auto found = std::find_if(picture.sprites.begin(), picture.sprites.end(), [&](const views::Sprite& one) {
    return scene::stands_for(one.id, ThingKind::kWrite) &&
           one.pointers.front().starts_with("/links/" + flight.client + ">");
  });
  return found == picture.sprites.end() ? nullptr : &*found;
}

Way way_of(const Flight& flight, const views::Sheet& sheet, const views::Picture& after) {
  return WayFinder(flight, sheet, after).find();
}

float length_of(const Way& way) {
  float length = 0;
  for (size_t index = 1; index < way.size(); ++index) length += distance_between(way[index - 1], way[index]);
  return length;
}

scene::Point point_on(const Way& way, float share) {
  float left = share * length_of(way);
  for (size_t index = 1; index < way.size(); ++index) {
    const float length = distance_between(way[index - 1], way[index]);
    if (left < length) {
      return {std::lerp(way[index - 1].x, way[index].x, left / length),
              std::lerp(way[index - 1].y, way[index].y, left / length)};
    }
    left -= length;
  }
  return way.back();
}

}  // namespace lockstep::motion
