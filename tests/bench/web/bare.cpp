// One frame of Dear ImGui, with its built-in font or with Lockstep's fonts.
#include <emscripten/bind.h>

#include "gui/backend/fonts.h"
#include "gui/backend/web/canvas.h"

namespace lockstep::bench {
namespace {

void draw_bare_frame(float width, float height, [[maybe_unused]] const std::string& glyphs) {
  if (!gui::open_canvas()) std::abort();
#ifdef WITH_FONTS
  gui::Fonts fonts(gui::find_font_files());
  fonts.want(glyphs);
  fonts.refresh(*ImGui::GetIO().Fonts);
#endif
  gui::begin_canvas_frame({width, height}, 0, false);
  ImGui::GetForegroundDrawList()->AddText({0, 0}, IM_COL32_WHITE, "Hello");
  ImGui::Render();
  gui::paint_canvas(scene::palette_of(scene::Theme::kDark));
}

}  // namespace

EMSCRIPTEN_BINDINGS(bare) { emscripten::function("draw", &draw_bare_frame); }

}  // namespace lockstep::bench
