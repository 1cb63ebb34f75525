// A step's notes, its damage or benefit, and the buttons of its turn. Each becomes a part of the thing that it is about.
#pragma once

#include "scene/views/content.h"

namespace lockstep::views {

void annotate(const Sheet& sheet, Content& content);

}  // namespace lockstep::views
