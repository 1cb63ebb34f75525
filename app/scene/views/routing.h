// Keeps the wires and watches of a finished picture clear of its labels.
#pragma once

#include "scene/views/sheet.h"

namespace lockstep::views {

/// Whether the straight line has a part inside `rect`.
bool passes_through(scene::Point from, scene::Point to, const scene::Rect& rect);
/// Gives each of the sheet's connectors that passes behind something the shortest clear way, if there is one.
void route_connectors(Sheet& sheet);

}  // namespace lockstep::views
