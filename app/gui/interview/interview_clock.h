// Keeps the clock of an interview running for a released program, which only draws its view.
#pragma once

#include <imgui.h>

#include <cmath>

#include "recipes/zookeeper.h"

namespace lockstep::gui {

/// The time that a view's drawing must add: none, once its owner has begun to pass the time itself.
inline TimeUs unpassed_time(bool is_paced) {
  return is_paced ? 0 : std::llround(static_cast<double>(ImGui::GetIO().DeltaTime) * static_cast<double>(kSecond));
}

}  // namespace lockstep::gui
