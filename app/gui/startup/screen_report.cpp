#include "gui/startup/screen_report.h"

#include <nlohmann/json.hpp>

namespace lockstep::gui::startup {

std::string screen_report(App& app) {
  nlohmann::json items = nlohmann::json::object();
  for (const auto& [id, item] : app.items().all()) {
    if (item.rect.w <= 0 || item.rect.h <= 0) continue;
    const scene::Point center = item.rect.center();
    items[id] = {{"x", center.x}, {"y", center.y}, {"text", item.text}, {"enabled", item.enabled}};
  }
  const nlohmann::json report = {{"title", app.title()},         {"notice", app.view().notice},
                                 {"moving", app.moving()},       {"playing", app.view().playback.playing},
                                 {"texts", app.items().texts()}, {"items", items}};
  return report.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

}  // namespace lockstep::gui::startup
