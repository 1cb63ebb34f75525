// The things of a run that can be inspected, and where a picture has them.
#pragma once

#include <string>
#include <vector>

#include "scene/thing.h"
#include "scene/views/picture.h"
#include "trace/snapshot.h"

namespace lockstep::inspector {

/// A client, node, session, server, resource, write, message, link or fold, and the sprite that shows it.
struct PicturedThing {
  scene::Thing thing;
  std::string sprite;
  scene::Rect rect;
};

/// Several sprites may show one thing, such as a session's ring and its label. The first is the main one.
std::vector<PicturedThing> things_in(const views::Picture& picture, const trace::Snapshot& now);

inline std::string region_of(const scene::Thing& thing) { return scene::region_id(thing.kind, thing.id); }

/// What the keyboard visits: the client with its session, node and link, the servers, the resource and its last write.
std::vector<scene::Thing> things_around(const std::string& client, const trace::Snapshot& now);

}  // namespace lockstep::inspector
