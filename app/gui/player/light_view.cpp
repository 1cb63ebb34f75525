#include "gui/player/light_view.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "gui/widgets/flow.h"

namespace lockstep::gui {
namespace {

/// A light that was red earlier in the run has a red dot.
void draw_light_disc(const Ui& ui, const storyboard::Light& light, scene::Rect disc) {
  constexpr float kDotEm = 0.55F;
  ui.fill(disc, {light.role()}, disc.w / 2);
  ui.text(light.sign(), disc, {scene::Font::kBold, Level::kSmall, {scene::Role::kBackground}}, scene::Align::kCenter);
  if (!light.was_violated()) return;
  const float side = ui.em(kDotEm);
  const scene::Rect dot = {disc.right() - side / 2, disc.y - side / 3, side, side};
  ui.fill(dot.inset(-1), {scene::Role::kBackground}, side);
  ui.fill(dot, {scene::Role::kDanger}, side / 2);
}

}  // namespace

scene::Rect light_place(scene::Rect row, size_t index) {
  constexpr std::array kEdges = {0.0F, 0.38F, 0.69F, 1.0F};
  const float left = std::floor(kEdges.at(index) * row.w);
  return {row.x + left, row.y, std::max(1.0F, std::floor(kEdges.at(index + 1) * row.w) - left), row.h};
}

Touched draw_light(const Ui& ui, const storyboard::Light& light, size_t index, scene::Rect rect) {
  constexpr float kDiscEm = 1.2F;
  constexpr float kIndentEm = 1.5F;
  constexpr float kLineEm = 1.15F;
  constexpr float kRadiusEm = 0.4F;
  constexpr float kGapEm = 0.3F;
  const bool explains = light.has_finding() || light.was_violated();
  const Touched touched = touch(ui, {"light/" + std::to_string(index + 1), rect, light.text, explains});
  ui.highlight(rect, false, touched.hovered && explains, ui.em(kRadiusEm));
  draw_light_disc(ui, light,
                  {rect.x, std::round(rect.center().y - ui.em(kDiscEm / 2)), ui.em(kDiscEm), ui.em(kDiscEm)});
  Style style = {.ink = {light.has_finding() ? light.role() : scene::Role::kTextDim}};
  const float indent = ui.em(kIndentEm);
  const float room = rect.w - indent - ui.em(kGapEm);
  std::vector<std::string> lines = wrap_lines(ui, light.text, style, room);
  if (ui.em(kLineEm) * static_cast<float>(lines.size()) > rect.h) {
    style.level = Level::kSmall;
    lines = wrap_lines(ui, light.text, style, room);
  }
  const auto count = static_cast<float>(std::max<size_t>(1, lines.size()));
  const float line = std::min(ui.em(kLineEm), rect.h / count);
  draw_text_lines(ui, lines, {rect.x + indent, std::round(rect.center().y - line * count / 2), rect.w - indent, line},
                  style);
  return touched;
}

}  // namespace lockstep::gui
