#include "gui/widgets/splitter.h"

#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "i18n/messages.h"

namespace lockstep::gui {

std::optional<float> splitter(const Ui& ui, const std::string& id, scene::Rect rect) {
  const bool upright = rect.h > rect.w;
  const Touched touched = touch(ui, {.id = id, .rect = rect, .explained = true});
  const bool active = touched.hovered || touched.held;
  draw_edge(ui, rect, upright ? Edge::kLeft : Edge::kTop);
  const scene::Point center = rect.center();
  const float half_w = ui.em(upright ? 0.1F : 1.3F);
  const float half_h = ui.em(upright ? 1.3F : 0.1F);
  if (active) ui.fill(rect, {.role = scene::Role::kAccent, .opacity = 0.2F});
  ui.fill({center.x - half_w, center.y - half_h, 2 * half_w, 2 * half_h},
          {active ? scene::Role::kAccent : scene::Role::kTextDim});
  if (touched.hovered && !touched.held) tooltip(ui, i18n::tr(ui.language, "side.resize"));
  if (!touched.held || !ImGui::IsMousePosValid() || !ImGui::IsMouseDragging(0, 1)) return std::nullopt;
  const ImVec2 mouse = ImGui::GetMousePos();
  return upright ? mouse.x - rect.w / 2 : mouse.y - rect.h / 2;
}

}  // namespace lockstep::gui
