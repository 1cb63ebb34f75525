// Commands that change how a run is displayed.
#pragma once

#include <cstdint>
#include <string>

#include "gui/model/command.h"
#include "scene/thing.h"

namespace lockstep::gui::cmd {

struct SelectClient {
  std::string id;  ///< empty: none
};
struct NextClient {};
struct PreviousClient {};
/// Opens the inspector. Without a thing, it lists everything.
struct Inspect {
  scene::Thing thing = {};
  bool operator==(const Inspect&) const = default;
};
struct InspectNext {
  bool is_forward = true;
  bool operator==(const InspectNext&) const = default;
};
struct ToggleLanguage {
  static constexpr KeyScope kScope = KeyScope::kAllScreens;
};
struct ToggleTheme {
  static constexpr KeyScope kScope = KeyScope::kAllScreens;
};
struct FontLarger {
  static constexpr KeyScope kScope = KeyScope::kAllScreens;
};
struct FontSmaller {
  static constexpr KeyScope kScope = KeyScope::kAllScreens;
};
struct ToggleJava {};
struct ToggleShowEverything {};
struct ToggleTimeline {};
struct ToggleCompressIdle {};
struct ZoomIn {};
struct ZoomOut {};
struct ZoomAll {};
struct FindEvents {};
struct ShowNotice {
  std::string text;
  bool is_success = false;
};

}  // namespace lockstep::gui::cmd
