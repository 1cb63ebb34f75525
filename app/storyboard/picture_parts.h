// Names the parts of a picture that show a cause, for storyboard.json.
#pragma once

#include <string>
#include <vector>

#include "scene/views/picture.h"

namespace lockstep::storyboard {

/// Such as "connection/A", "session/A", "node/A", "watch/B", "fence" and "history", each once and in paint order.
std::vector<std::string> parts_of(const views::Picture& picture);

}  // namespace lockstep::storyboard
