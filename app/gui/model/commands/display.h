// Commands that change how a run is displayed.
#pragma once

#include <cstdint>
#include <string>

#include "gui/model/command.h"

namespace lockstep::gui::cmd {

struct SelectClient {
  std::string id;  ///< empty: none
};
struct NextClient {};
struct PreviousClient {};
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
struct ToggleUnfold {};
struct ToggleShowEverything {};
struct ToggleTimeline {};
struct ToggleCompressIdle {};
struct ZoomStage {
  int32_t steps = 0;  ///< positive zooms in, negative zooms out, 0 resets
  bool operator==(const ZoomStage&) const = default;
};
struct ZoomIn {};
struct ZoomOut {};
struct ZoomAll {};
struct FindEvents {};
struct ShowNotice {
  std::string text;
};

}  // namespace lockstep::gui::cmd
