// Rasterizes each glyph when it is first measured or drawn, instead of all of them when the atlas is built.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

#include "gui/backend/font_files.h"
#include "i18n/language.h"

namespace lockstep::gui {

class GlyphLoader {
 public:
  virtual ~GlyphLoader() = default;

  /// Adds a font with almost no glyphs. `faces` must not be empty, and must outlive the font.
  virtual ImFont* add_font(ImFontAtlas& atlas, const std::vector<Face>& faces, float px, i18n::Language language) = 0;
  /// Builds the atlas with room for more glyphs, and forgets the fonts of the previous one.
  virtual void build(ImFontAtlas& atlas) = 0;
  /// Adds the missing glyphs of `text` to the font and to its texture, which must exist. Returns false if the texture
  /// is full: those glyphs have their widths, but stay blank until the atlas is built again.
  virtual bool load(ImFont& font, std::string_view text) = 0;
};

/// Adds these ranges of one face as a new font, or with `merge` to the last one. `ranges` must outlive the font.
ImFont* add_face_to_atlas(ImFontAtlas& atlas, const Face& face, int32_t number, float px, const ImWchar* ranges,
                          bool merge);

/// nullptr with Dear ImGui 1.92 and newer, which does this itself.
std::shared_ptr<GlyphLoader> make_glyph_loader();

}  // namespace lockstep::gui
