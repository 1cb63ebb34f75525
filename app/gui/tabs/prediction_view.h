// Questions and their verdicts in the lesson tab.
#pragma once

#include "gui/panels/panel.h"

namespace lockstep::gui {

/// The result of the question that is judged at this stop. Requires session.verdict().
void draw_verdict(const Frame& frame, const course::Session& session);
/// The question of the step that is shown, and earlier ones that are still open.
void draw_predictions(const Frame& frame, const course::Session& session);

}  // namespace lockstep::gui
