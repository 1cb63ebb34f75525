// Limits of the display settings.
#pragma once

namespace lockstep::gui {

/// In pixels per em, before the screen's scale.
constexpr float kFontPxMin = 12;
constexpr float kFontPxMax = 40;

}  // namespace lockstep::gui
