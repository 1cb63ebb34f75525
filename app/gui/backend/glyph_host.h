// What the glyph loader needs from the desktop or the browser.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <optional>
#include <vector>

namespace lockstep::gui {

/// In pixels; `top` is above the baseline.
struct GlyphImage {
  int left = 0;
  int top = 0;
  int width = 0;
  int height = 0;
  float advance = 0;
  std::vector<uint8_t> coverage = {};  ///< row by row
};

/// A glyph that none of the loaded fonts has; nullopt if the host has none either.
std::optional<GlyphImage> system_glyph(uint32_t code, float px, bool bold);

/// Replaces a rectangle of the atlas's texture.
void update_font_texture(const ImFontAtlas& atlas, int x, int y, int width, int height, const ImU32* pixels);

}  // namespace lockstep::gui
