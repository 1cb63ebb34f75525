// One of the three lights of a run, as free play and Details draw it.
#pragma once

#include <cstddef>

#include "gui/widgets/controls.h"
#include "storyboard/stop.h"

namespace lockstep::gui {

/// The part of the row that the light with this index has.
scene::Rect light_place(scene::Rect row, size_t index);

/// It can be clicked if it has something to explain.
Touched draw_light(const Ui& ui, const storyboard::Light& light, size_t index, scene::Rect rect);

}  // namespace lockstep::gui
