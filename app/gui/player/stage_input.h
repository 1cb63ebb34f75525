// What a lesson step hides in Details.
#pragma once

#include "gui/model/document.h"
#include "gui/model/view.h"
#include "scene/hidden_parts.h"

namespace lockstep::gui {

/// Whether the current lesson step asks to hide any bands or details.
bool step_hides_parts(const Document& document);

/// What the step hides, unless the user has asked to see everything.
scene::HiddenParts hidden_parts(const Document& document, const View& view);

}  // namespace lockstep::gui
