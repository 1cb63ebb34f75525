// The row above the timeline, as long as somebody wants it: a search for events, and which kinds of them are drawn.
#pragma once

#include <span>
#include <vector>

#include "gui/model/panel.h"
#include "gui/widgets/text_field.h"
#include "scene/timeline/options.h"

namespace lockstep::gui {

/// What it takes in a timeline of this width.
float tools_height(const Ui& ui, float width);

void draw_tools(const Frame& frame, scene::Rect rect, Typed& typed);

/// What the timeline shows of the document. It refers to the view's search.
timeline::Zoom zoom_of(const Document& document, const View& view);
/// The size of its text.
float timeline_px(const Ui& ui, const View& view);
/// The height that it would like, without its tools.
float timeline_height(const Ui& ui, const Document& document, const View& view);

}  // namespace lockstep::gui
