// The marks on a client's card that say it is stopped, has been woken, or holds the lock more than once, and its note.
#pragma once

#include "scene/stage/stage_bands.h"

namespace lockstep::scene {

/// A filled label that says the client is paused, hung or crashed, as wide as `room` or narrower.
void draw_stopped_label(Canvas& canvas, const Sizes& s, const ClientView& client, Rect room);

/// A disc with a pause sign, an hourglass or a cross.
void draw_stopped_disc(Canvas& canvas, const ClientView& client, Point center, float radius);

/// "waking up" or "back to waiting", in the longest form that fits `room`.
std::string_view wake_text(const Canvas& canvas, const Band& band, const ClientView& client, float room);

/// What a stuck client's chip says, in the longest form that fits `room`.
std::string_view stuck_text(const Canvas& canvas, const Band& band, const ClientView& client, float room);

/// Draws the hold count at the left of `room`, if the client has one. Returns the width taken.
float draw_hold_count(Canvas& canvas, const Band& band, const ClientView& client, Rect room);

/// The width of the longest form of the client's note that fits `room`; 0 if none does.
float note_width(const Canvas& canvas, const Sizes& s, const ClientView& client, float room);

/// Draws that form at the left of `room`. Returns the width taken.
float draw_note(Canvas& canvas, const Sizes& s, const ClientView& client, Rect room);

}  // namespace lockstep::scene
