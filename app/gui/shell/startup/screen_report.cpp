#include "gui/shell/startup/screen_report.h"

#include <nlohmann/json.hpp>

namespace lockstep::gui::startup {

bool screen_moves(App& app) {
  return app.document().tape().runs_by_itself() ? app.view().playback.playing || app.view().picture_moves
                                                : app.moving();
}

std::string screen_report(App& app) {
  nlohmann::json items = nlohmann::json::object();
  for (const auto& [id, item] : app.items().all()) {
    if (item.rect.w <= 0 || item.rect.h <= 0) continue;
    const scene::Point center = item.rect.center();
    items[id] = {{"x", center.x},         {"y", center.y},     {"width", item.rect.w},
                 {"height", item.rect.h}, {"text", item.text}, {"enabled", item.enabled}};
  }
  nlohmann::json lines = nlohmann::json::array();
  for (const Line& line : app.items().lines()) {
    lines.push_back({{"text", line.text},
                     {"x", line.rect.center().x},
                     {"y", line.rect.center().y},
                     {"px", line.px},
                     {"whole", !line.cut && line.rect.bottom() <= line.sight.bottom()}});
  }
  const nlohmann::json report = {{"title", app.title()},
                                 {"notice", app.view().notice},
                                 {"moving", screen_moves(app)},
                                 {"playing", app.view().playback.playing},
                                 {"presents", app.view().presenter.on()},
                                 {"texts", app.items().texts()},
                                 {"items", items},
                                 {"lines", lines},
                                 {"illegible", app.items().illegible()}};
  return report.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

}  // namespace lockstep::gui::startup
