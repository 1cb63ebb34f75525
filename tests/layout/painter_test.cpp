// What the window's painter gives to Dear ImGui for icons and filled paths.
#include "gui/widgets/painter.h"

#include <imgui.h>

#include <algorithm>
#include <cfloat>
#include <memory>

#include "scene/icons.h"
#include "support/catch.h"

namespace lockstep::layout_test {
namespace {

class PaintedWindow {
 public:
  PaintedWindow(const gui::FontFiles& files, bool loads_on_demand)
      : fonts(files, loads_on_demand ? gui::make_glyph_loader() : nullptr) {
    ImGuiIO& io = ImGui::GetIO();
    io.IniFilename = nullptr;
    io.DisplaySize = {kSide, kSide};
    fonts.choose({.px = 20, .stage_px = 30});
    fonts.refresh(*io.Fonts);
    items.listen();
  }

  /// The smallest rectangle around the shape's opaque vertices.
  scene::Rect paint(const scene::Shape& shape) {
    ImGui::NewFrame();
    items.begin_frame();
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize({kSide, kSide});
    ImGui::Begin("picture", nullptr, ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoBackground);
    const ImVector<ImDrawVert>& vertices = ImGui::GetWindowDrawList()->VtxBuffer;
    const int first = vertices.Size;
    gui::paint({items, fonts, scene::palette_of(scene::Theme::kDark), i18n::Language::kEn, 20},
               {{kSide, kSide}, {shape}, {}}, {0, 0});
    scene::Point from = {FLT_MAX, FLT_MAX};
    scene::Point to;
    for (int i = first; i < vertices.Size; ++i) {
      if ((vertices[i].col & IM_COL32_A_MASK) == 0) continue;
      from = {std::min(from.x, vertices[i].pos.x), std::min(from.y, vertices[i].pos.y)};
      to = {std::max(to.x, vertices[i].pos.x), std::max(to.y, vertices[i].pos.y)};
    }
    const bool is_empty = first == vertices.Size;
    ImGui::End();
    ImGui::EndFrame();
    return is_empty ? scene::Rect{} : scene::Rect{from.x, from.y, to.x - from.x, to.y - from.y};
  }

  gui::Fonts fonts;
  gui::Items items;

 private:
  static constexpr float kSide = 200;
  std::unique_ptr<ImGuiContext, void (*)(ImGuiContext*)> context_ = {ImGui::CreateContext(), ImGui::DestroyContext};
};

scene::Text icon_shape(std::string_view icon, float px) {
  return {
      .rect = {50, 40, 80, 60}, .text = std::string(icon), .whole = {}, .size = {scene::Font::kIcon, px}, .ink = {}};
}

TEST_CASE("the window paints every icon in the middle of its rectangle, and reports no text") {
  const gui::FontFiles files = gui::find_font_files();
  for (const bool loads_on_demand : {false, true}) {
    PaintedWindow window(files, loads_on_demand);
    for (const std::string_view icon : scene::kGlyphTexts) {
      for (const float px : {20.0F, 0.86F * 30, 40.0F}) {
        CAPTURE(loads_on_demand, icon, px);
        CHECK(window.fonts.width(icon, {scene::Font::kIcon, px}) == px);
        const scene::Rect ink = window.paint(icon_shape(icon, px));
        CHECK(ink.center().x == Approx(90).margin(0.51));
        CHECK(ink.center().y == Approx(70).margin(0.51));
        CHECK(std::max(ink.w, ink.h) == Approx(px).epsilon(0.35));
        CHECK(window.items.texts().empty());
        CHECK(window.items.lines().empty());
      }
    }
    CHECK_FALSE(window.fonts.stale());
  }
}

TEST_CASE("without the icon font, the window leaves icons out") {
  gui::FontFiles files = gui::find_font_files();
  files.icons.clear();
  PaintedWindow window(files, true);
  CHECK(window.paint(icon_shape(text_of(scene::Glyph::kLock), 20)) == scene::Rect{});
}

TEST_CASE("the window fills a path alike in both directions, closed or not") {
  PaintedWindow window(gui::find_font_files(), true);
  scene::Path path = {.points = {{20, 20}, {60, 20}, {60, 50}, {20, 50}}, .stroke = {}};
  CHECK(window.paint(path) == scene::Rect{});
  path.fill = {.role = scene::Role::kOk};
  for (const bool is_reversed : {false, true}) {
    CAPTURE(is_reversed);
    if (is_reversed) {
      std::reverse(path.points.begin(), path.points.end());
      path.points.push_back(path.points.front());
    }
    // The smoothed edge is one pixel wide, and half of it lies inside.
    const scene::Rect opaque = window.paint(path);
    CHECK(opaque.w == Approx(39).margin(0.01));
    CHECK(opaque.h == Approx(29).margin(0.01));
  }
}

}  // namespace
}  // namespace lockstep::layout_test
