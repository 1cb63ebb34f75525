// The open run as Details shows it.
#pragma once

#include <vector>

#include "gui/player/turns/display.h"
#include "storyboard/stop.h"

namespace lockstep::gui {

/// Published by the picture controller. It is empty unless the screen's picture is screen::Picture::kDetailed.
struct PicturedRun {
  turns::Display display;
  std::vector<storyboard::Light> lights;
};

}  // namespace lockstep::gui
