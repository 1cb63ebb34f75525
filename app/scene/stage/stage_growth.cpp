// Enlarges the stage's text to fill the room that it has.
#include "scene/stage/stage_layout.h"

namespace lockstep::scene {

float filling_font(const StageInput& input, float font_px_max) {
  const size_t clients = input.snapshot.clients.size();
  if (clients > kUnfoldedClientsMax || input.unfolded) return fitting_font(input);
  // Leaves out what changes from step to step. A live run's first snapshot has no servers or PIDs yet.
  const bool has_latest = input.history != nullptr && input.history->last().clients.size() == clients;
  StageInput larger = {.snapshot = has_latest ? input.history->last() : input.snapshot,
                       .scenario = input.scenario,
                       .measure = input.measure,
                       .size = input.size,
                       .font_px = input.font_px,
                       .language = input.language,
                       .chosen = {},
                       .history = input.history};
  const StageLayout base = heights_of(larger);
  if (base.sizes.u < input.font_px) return base.sizes.u;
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
