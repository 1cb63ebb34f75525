#include "gui/details/inspector/things.h"

#include <optional>
#include <string_view>
#include <utility>

#include "scenario/actions.h"

namespace lockstep::inspector {
namespace {

using scene::Thing;
using scene::ThingKind;

/// A write that has arrived is a row of the ledger, and one that has not is a message.
std::optional<Thing> write_of(const views::Sprite& sprite, const trace::Snapshot& now) {
  constexpr std::string_view kLedger = "/ledger/";
  if (!sprite.pointers.empty() && sprite.pointers.front().starts_with(kLedger))
    return Thing{ThingKind::kLedgerRow, sprite.pointers.front().substr(kLedger.size())};
  if (now.resources.empty()) return std::nullopt;
  const std::string& resource = now.resources.begin()->first;
  const std::string link = scenario::one_way_link(scene::thing_of(sprite.id).id, resource);
  for (const auto& [number, message] : now.messages) {
    if (message.link == link) return Thing{ThingKind::kMessage, number};
  }
  return Thing{ThingKind::kResource, resource};
}

std::optional<Thing> thing_shown_by(const views::Sprite& sprite, const trace::Snapshot& now) {
  const Thing thing = scene::thing_of(sprite.id);
  switch (thing.kind) {
    case ThingKind::kClient:
    case ThingKind::kServer:
    case ThingKind::kResource:
    case ThingKind::kSession:
    case ThingKind::kZnode:
    case ThingKind::kFoldedClients: return Thing{thing.kind, thing.id};
    case ThingKind::kLedgerRow: return now.ledger.contains(thing.id) ? std::optional(thing) : std::nullopt;
    case ThingKind::kWrite: return write_of(sprite, now);
    case ThingKind::kLinkBand:
      if (!now.links.contains(thing.id)) return std::nullopt;
      return Thing{ThingKind::kLink, thing.id};
    case ThingKind::kZooKeeper:
      if (now.servers.size() != 1) return std::nullopt;
      return Thing{ThingKind::kServer, now.servers.begin()->first};
    case ThingKind::kGateway:
    case ThingKind::kTaskPanel:
      if (now.resources.empty()) return std::nullopt;
      return Thing{ThingKind::kResource, now.resources.begin()->first};
    default: return std::nullopt;
  }
}

}  // namespace

std::vector<PicturedThing> things_in(const views::Picture& picture, const trace::Snapshot& now) {
  std::vector<PicturedThing> things;
  for (const views::Sprite& sprite : picture.sprites) {
    if (sprite.rect.w <= 0 || sprite.rect.h <= 0) continue;
    if (std::optional<Thing> thing = thing_shown_by(sprite, now))
      things.push_back({std::move(*thing), sprite.id, sprite.rect});
  }
  return things;
}

std::vector<Thing> things_around(const std::string& client, const trace::Snapshot& now) {
  std::vector<Thing> things;
  if (const trace::ClientRow* row = trace::find(now.clients, client)) {
    things.push_back({ThingKind::kClient, client});
    if (!row->session.empty()) things.push_back({ThingKind::kSession, row->session});
    if (!row->node.empty()) things.push_back({ThingKind::kZnode, row->node});
    if (!row->server.empty()) things.push_back({ThingKind::kLink, scenario::one_way_link(client, row->server)});
  }
  for (const auto& [id, server] : now.servers) things.push_back({ThingKind::kServer, id});
  for (const auto& [id, resource] : now.resources) things.push_back({ThingKind::kResource, id});
  if (!now.ledger.empty()) things.push_back({ThingKind::kLedgerRow, now.ledger.rbegin()->first});
  return things;
}

}  // namespace lockstep::inspector
