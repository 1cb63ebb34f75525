// Enlarges the stage's text to fill the room that it has.
#include <algorithm>

#include "scene/stage/stage_layout.h"

namespace lockstep::scene {

float filling_font(const StageInput& input, float font_px_max) {
  const StageLayout base = heights_of(input);
  const size_t clients = input.snapshot.clients.size();
  if (base.sizes.u < input.font_px || clients > kUnfoldedClientsMax || input.unfolded) return base.sizes.u;
  StageInput larger = input;
  larger.hidden = {};  // It changes from step to step.
  larger.keeps_font = true;
  const auto has_room = [&](float font_px) {
    larger.font_px = font_px;
    const StageLayout layout = heights_of(larger);
    const float column = (layout.narrow ? 6.4F : 14.5F) * font_px;
    return layout.size == input.size && layout.density != Density::kTight && layout.narrow == base.narrow &&
           static_cast<float>(clients) * column <= room_of(larger, layout).all;
  };
  constexpr float kPrecision = 0.25F;
  float fits = input.font_px;
  for (float limit = font_px_max; limit - fits > kPrecision;) {
    const float middle = (fits + limit) / 2;
    (has_room(middle) ? fits : limit) = middle;
  }
  return fits;
}

}  // namespace lockstep::scene
