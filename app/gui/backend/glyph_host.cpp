#include "gui/backend/glyph_host.h"

#include <glad/gl.h>

#include "gui/backend/imgui_versions.h"

#if !LOCKSTEP_DYNAMIC_FONTS

namespace lockstep::gui {

std::optional<GlyphImage> system_glyph(uint32_t /*code*/, float /*px*/, bool /*bold*/) { return std::nullopt; }

void update_font_texture(const ImFontAtlas& atlas, int x, int y, int width, int height, const ImU32* pixels) {
  if (atlas.TexID == ImTextureID()) return;  // There is no window.
  glBindTexture(GL_TEXTURE_2D, static_cast<GLuint>(reinterpret_cast<uintptr_t>(atlas.TexID)));
  glTexSubImage2D(GL_TEXTURE_2D, 0, x, y, width, height, GL_RGBA, GL_UNSIGNED_BYTE, pixels);
}

}  // namespace lockstep::gui

#endif
