// Commands of the Export panel.
#pragma once

#include "gui/model/command.h"
#include "gui/model/taking.h"
#include "scene/palette.h"

namespace lockstep::gui::cmd {

struct ToggleExportPanel {
  static constexpr KeyScope kScope = KeyScope::kPages;
};
struct Export {
  Take format = Take::kPng;
};
struct CancelExport {};

/// What an animation or a diagram covers.
enum class ExportRange : uint8_t { kThisStep, kSteps, kWholeRun };
struct SelectExportRange {
  ExportRange range = ExportRange::kSteps;
};
/// Selects ExportRange::kSteps, with these indexes of its first and last step.
struct SelectExportSteps {
  size_t first = 0;
  size_t last = 0;
};
struct SelectExportTheme {
  scene::Theme theme = scene::Theme::kDark;
};

}  // namespace lockstep::gui::cmd
