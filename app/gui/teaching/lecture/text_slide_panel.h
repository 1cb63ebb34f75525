// Draws a text slide of a lecture plan.
#pragma once

#include <memory>

namespace lockstep::gui {

class Panel;

/// The size of a slide's title in a presentation with text of `px`.
float slide_title_px(float px);

std::unique_ptr<Panel> text_slide_panel();

}  // namespace lockstep::gui
