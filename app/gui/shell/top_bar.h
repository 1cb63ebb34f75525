// The one toolbar of stops, pages and Details.
#pragma once

#include "gui/player/stop/content.h"

namespace lockstep::gui {

/// `content` is nullptr unless a stop is shown. Returns the part of a stop's bar that has no buttons.
scene::Rect draw_top_bar(const Frame& frame, const stop::Content* content, scene::Rect rect);

}  // namespace lockstep::gui
