#include "gui/backend/glyph_host.h"

#include <GLES3/gl3.h>
#include <emscripten/val.h>

namespace lockstep::gui {

/// See system_glyphs.js.
std::optional<GlyphImage> system_glyph(uint32_t code, float px, bool bold) {
  const emscripten::val glyph = emscripten::val::global("systemGlyph")(code, px, bold);
  if (glyph.isNull()) return std::nullopt;
  return GlyphImage{glyph["left"].as<int>(),      glyph["top"].as<int>(),
                    glyph["width"].as<int>(),     glyph["height"].as<int>(),
                    glyph["advance"].as<float>(), emscripten::convertJSArrayToNumberVector<uint8_t>(glyph["coverage"])};
}

void update_font_texture(const ImFontAtlas& atlas, int x, int y, int width, int height, const ImU32* pixels) {
  glBindTexture(GL_TEXTURE_2D, static_cast<GLuint>(reinterpret_cast<uintptr_t>(atlas.TexID)));
  glTexSubImage2D(GL_TEXTURE_2D, 0, x, y, width, height, GL_RGBA, GL_UNSIGNED_BYTE, pixels);
}

}  // namespace lockstep::gui
