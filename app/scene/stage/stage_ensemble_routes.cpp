// Routes each client's link to the card of the server that it uses.
#include <algorithm>

#include "scene/stage/stage_ensemble.h"

namespace lockstep::scene {

std::vector<std::optional<ServerRoute>> server_routes(const Band& band) {
  const StageLayout& layout = band.layout;
  const std::vector<ColumnView>& columns = band.model.columns;
  std::vector<std::optional<ServerRoute>> routes(columns.size());
  if (layout.routes_h <= 0) return routes;
  const float lane_h = layout.routes_h / static_cast<float>(std::max<size_t>(columns.size(), 1));
  for (size_t place = 0; place < band.model.servers.size(); ++place) {
    std::vector<size_t> linked;
    for (size_t i = 0; i < columns.size(); ++i) {
      const ClientView& client = columns[i].client;
      const bool has_link = !columns[i].folded && (client.tie == Tie::kUp || client.tie == Tie::kUnsure);
      if (has_link && client.server == band.model.servers[place].id) linked.push_back(i);
    }
    const Rect card = server_card(band, place);
    const auto count = static_cast<float>(linked.size());
    const float pitch = std::min(1.6F * layout.sizes.u, card.w / (count + 1));
    float x = card.center().x - pitch * (count - 1) / 2;
    for (const size_t column : linked) {
      const float lane_y = layout.wires.bottom() - layout.routes_h + (static_cast<float>(column) + 0.3F) * lane_h;
      routes[column] = ServerRoute{lane_y, {x, card.y}};
      x += pitch;
    }
  }
  return routes;
}

}  // namespace lockstep::scene
