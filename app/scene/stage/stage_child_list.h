// The lock's children as the focused client last read them, compared with the children that exist now.
#pragma once

#include "scene/stage/stage_bands.h"
#include "scene/stage/stage_census.h"

namespace lockstep::scene {

/// Empty unless the focus is a client that has listed the children in its current attempt to acquire the lock.
ChildListView child_list_view(const StageInput& input, const Census& census);

/// Draws the client's list above the real one, in the layout's detail strip.
void draw_child_lists(Canvas& canvas, const Band& band);

/// Draws only the client's list, on one line, if all of it fits `room`. Returns whether it did.
bool draw_child_list_inline(Canvas& canvas, const Band& band, Rect room);

}  // namespace lockstep::scene
