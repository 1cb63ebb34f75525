// The button that opens the Export panel, in every toolbar of a run.
#pragma once

#include <string>

#include "gui/model/panel.h"
#include "gui/widgets/controls.h"

namespace lockstep::gui {

/// While a file is being written, it shows the progress. Its tooltip would cover the open panel.
inline ButtonSpec export_button(const Frame& frame, const std::string& id) {
  return {.id = id,
          .text = frame.taking.is_under_way() ? std::to_string(frame.taking.share()) + " %" : "",
          .tooltip = frame.view.taking ? "" : frame.words("gui.take_tip"),
          .icon = Icon::kTake,
          .on = frame.view.taking,
          .frame = false,
          .tight = true};
}

}  // namespace lockstep::gui
