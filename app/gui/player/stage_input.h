// Builds the stage's input from the open document and the view settings.
#pragma once

#include "gui/model/document.h"
#include "gui/model/view.h"
#include "scene/stage/stage.h"

namespace lockstep::gui {

/// Whether the current lesson step asks to hide any bands or details.
bool step_hides_parts(const Document& document);

/// What the step hides, unless the user has asked to see everything.
scene::HiddenParts hidden_parts(const Document& document, const View& view);

/// The result refers to `document` and `measure`.
scene::StageInput stage_input(const Document& document, const View& view, const scene::TextMeasure& measure,
                              scene::Size size, float px);

/// The interface font size at which the whole stage must fit a window of this size.
float natural_font_px(const View& view, scene::Size window);

/// The stage's font size before zooming. `natural_stage` is the stage's size when the interface uses `natural_px`.
/// A larger interface font never gives a smaller result, even though it leaves the stage less room.
float scaled_stage_px(const Document& document, const View& view, const scene::TextMeasure& measure,
                      scene::Size natural_stage, float natural_px);

}  // namespace lockstep::gui
