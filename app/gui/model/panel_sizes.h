// The positions of the splitters. They are saved with the window's settings.
#pragma once

namespace lockstep::gui {

constexpr float kNarrationShareMin = 0.2F;
constexpr float kNarrationShareMax = 0.75F;

/// 0 means that the user has not dragged the splitter.
struct PanelSizes {
  float side_share = 0;       ///< the side panel's share of the window's width
  float narration_share = 0;  ///< the narration's share of the side panel

  bool operator==(const PanelSizes&) const = default;
};

}  // namespace lockstep::gui
