// The way that a message takes through a picture: along the lines that are drawn for it.
#pragma once

#include <vector>

#include "scene/motion/motion.h"
#include "scene/views/sheet.h"

namespace lockstep::motion {

/// From its sender to its receiver in `sheet`'s picture, or in `after` if they appear only there. Empty if one of them
/// is not shown. The way of a write that bounces ends at the gate.
std::vector<scene::Point> way_of(const Flight& flight, const views::Sheet& sheet, const views::Picture& after);
float length_of(const std::vector<scene::Point>& way);
/// At `share` of its length.
scene::Point point_on(const std::vector<scene::Point>& way, float share);

/// The sprite of the flight's write, if that is waiting in front of the database already.
const views::Sprite* waiting_write(const views::Picture& picture, const Flight& flight);

}  // namespace lockstep::motion
