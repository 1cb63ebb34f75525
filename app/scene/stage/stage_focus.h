// The visual focus of a lesson step: one outlined item, and no other emphasis.
#pragma once

#include <string_view>

#include "scene/stage/stage_layout.h"

namespace lockstep::scene {

/// The client that a pointer such as "/clients/A" refers to; empty for any other pointer.
std::string_view focused_client(std::string_view pointer);

/// Removes the emphasis on the selected client and on the latest event.
void clear_emphasis(StageModel& model);

/// Outlines the region that `pointer` refers to, if the scene shows it.
void outline_focus(Scene& scene, const Sizes& sizes, std::string_view pointer);

}  // namespace lockstep::scene
