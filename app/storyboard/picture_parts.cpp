#include "storyboard/picture_parts.h"

#include <algorithm>

namespace lockstep::storyboard {
namespace {

/// Empty if the sprite is no such part.
std::string part_name(const views::Sprite& sprite) {
  using scene::ThingKind;
  const scene::Thing thing = scene::thing_of(sprite.id);
  const std::string client = thing.id.substr(0, thing.id.find_first_of(">#"));
  switch (thing.kind) {
    case ThingKind::kLinkBand: return "connection/" + client;
    case ThingKind::kSession: return "session/" + client;
    case ThingKind::kWatch: return "watch/" + client;
    case ThingKind::kFence: return "fence";
    case ThingKind::kHistory: return "history";
    default: break;
  }
  constexpr std::string_view kClients = "/clients/";
  if (thing.kind != ThingKind::kZnode || sprite.pointers.empty() || !sprite.pointers.front().starts_with(kClients))
    return {};
  const std::string& pointer = sprite.pointers.front();
  return "node/" + pointer.substr(kClients.size(), pointer.rfind('/') - kClients.size());
}

}  // namespace

std::vector<std::string> parts_of(const views::Picture& picture) {
  std::vector<std::string> parts;
  for (const views::Sprite& sprite : picture.sprites) {
    const std::string part = sprite.shapes.empty() ? "" : part_name(sprite);
    if (!part.empty() && std::find(parts.begin(), parts.end(), part) == parts.end()) parts.push_back(part);
  }
  return parts;
}

}  // namespace lockstep::storyboard
