// Messages in flight, as capsules that travel along a vertical track.
#pragma once

#include <vector>

#include "scene/stage/stage_bands.h"

namespace lockstep::scene {

/// A vertical stretch along which messages travel, `to` being where they arrive.
struct Track {
  float x = 0;
  float from = 0;
  float to = 0;
  float left = 0;  // capsules stay between these
  float right = 0;
  float capsule_h = 0;
};

struct Placed {
  const MessageView* message = nullptr;
  size_t more = 0;  // 0: the message; else a count of messages behind it that have no room
  float y = 0;      // of the middle
};

/// Puts messages, the first sent first, at their places on the track without overlap, as many as have
/// room; the last then counts those behind it.
std::vector<Placed> place(const std::vector<const MessageView*>& messages, const Track& track);

void draw_capsule(Canvas& canvas, const Band& band, const Placed& placed, const Track& track);

/// A message without a label.
void draw_message_dot(Canvas& canvas, const Band& band, const std::string& id, const std::string& tooltip, Point at,
                      Ink color);

/// Whether draw_wire_messages labels any of these messages, given enough room.
bool has_labels(const std::vector<const MessageView*>& messages, bool cut);

/// Draws the messages on one of a client's wires, the first sent first. On a cut wire, those about no znode or key are dots.
void draw_wire_messages(Canvas& canvas, const Band& band, const std::vector<const MessageView*>& messages,
                        const Track& track, bool cut);

}  // namespace lockstep::scene
