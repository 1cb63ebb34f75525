// Pictures that are too small for their text.
#pragma once

#include <functional>

#include "gui/widgets/ui.h"
#include "scene/views/view.h"

namespace lockstep::page {

/// What `draw` returns, cropped, and with bars for its text.
scene::Scene thumbnail_of(const std::function<views::Picture(const views::Look&)>& draw);
/// As large as fits, at the center of `box`.
void paint_thumbnail(const gui::Ui& ui, scene::Scene shown, scene::Rect box);

}  // namespace lockstep::page
