// The window's fonts: three families and the icons at a few sizes in one atlas, with exactly the glyphs that the texts
// in use need. A text with a glyph that is missing so far asks for it (want), and before the next frame the
// atlas is built again; Dear ImGui's ready-made ranges lack 栅, for one. With a GlyphLoader or Dear ImGui 1.92,
// glyphs are instead added to the existing atlas as they are measured or drawn.
#pragma once

#include <imgui.h>

#include <array>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "gui/backend/font_files.h"
#include "gui/backend/glyph_loader.h"
#include "scene/text_measure.h"
#include "trace/formats/text.h"

namespace lockstep::gui {

class Fonts final : public scene::TextMeasure {
 public:
  explicit Fonts(FontFiles files, std::shared_ptr<GlyphLoader> loader = nullptr);

  /// False if the machine has no Chinese font; the window then says so.
  bool chinese() const { return files_.chinese; }
  /// False if the machine has no icon font; the window then says so, and draws no icons.
  bool has_icons() const { return !files_.icons.empty(); }

  struct Choice {
    float px = 16;
    float stage_px = 16;  ///< text of the stage; glyphs that are scaled look blurred
    trace::Language language = trace::Language::kZh;
    float detail_px = 0;  ///< small text in presenter mode, or a lesson's narration; 0: none
    bool large_numbers = false;  ///< for the stage
    float question_px = 0;       ///< of a presented question; 0: none
    float headline_px = 0;       ///< of a step's headline; 0: none
    float least_px = 0;          ///< as in Ui
    float floor_px = 0;          ///< likewise

    bool operator==(const Choice&) const = default;
  };
  void choose(const Choice& choice);
  /// False if glyphs are added on demand, so that want() does nothing.
  bool preloads() const;
  /// Every character of the text will have its glyph after the next refresh().
  void want(std::string_view text) const;
  /// Builds the atlas again if anything is different. True if it did: textures and measures changed.
  bool refresh(ImFontAtlas& atlas);
  /// True if the next refresh() will build the atlas again.
  bool stale() const { return stale_; }
  /// Changes whenever the measures may have changed.
  int generation() const override { return generation_; }

  /// A font, and the size to give to Dear ImGui for the em that was asked for.
  struct Drawn {
    ImFont* font = nullptr;
    float size = 0;
  };
  Drawn at(scene::FontSize size) const;
  /// The same, for drawing this text.
  Drawn for_text(std::string_view text, scene::FontSize size) const {
    const Drawn drawn = at(size);
    if (loader_ != nullptr && !built_.empty() && !loader_->load(*drawn.font, text)) stale_ = true;
    return drawn;
  }
  /// The font of body text and text fields.
  Drawn body() const { return at({scene::Font::kSans, choice_.px}); }

  struct Icon {
    Drawn drawn;
    ImVec2 center;  ///< of its ink, from where it is drawn
  };
  /// Nothing if the icon font is missing.
  std::optional<Icon> icon(std::string_view text, float px) const;

  /// The characters of the text that no font of this machine has.
  std::string missing(std::string_view text, scene::FontSize size) const;

  float width(std::string_view text, scene::FontSize size) const override;
  float height(scene::FontSize size) const override;

 private:
  struct Built {
    scene::Font family = scene::Font::kSans;
    float px = 0;
    ImFont* font = nullptr;
  };

  void build(ImFontAtlas& atlas);
  void add_icons(ImFontAtlas& atlas, const std::vector<float>& bases);
  void add(ImFontAtlas& atlas, scene::FontSize size, std::vector<ImWchar> missing);
  const std::vector<Face>& faces_of(scene::Font family) const;

  FontFiles files_;
  std::shared_ptr<GlyphLoader> loader_;
  Choice choice_;
  int generation_ = 0;
  mutable std::vector<bool> wanted_;  // by code point
  mutable bool stale_ = true;
  std::vector<Built> built_;
  std::vector<std::vector<ImWchar>> ranges_;  // Dear ImGui keeps pointers to them
};

}  // namespace lockstep::gui
