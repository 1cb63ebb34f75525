#include "gui/backend/fonts.h"

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <iterator>
#include <set>

#include "base/utf8.h"
#include "gui/backend/imgui_versions.h"
#include "scene/icons.h"
#include "scene/views/sheet.h"

#if !LOCKSTEP_DYNAMIC_FONTS
#include <imgui_freetype.h>
#endif

namespace lockstep::gui {
namespace {

/// `codes` are in ascending order.
std::vector<ImWchar> ranges_of(const std::vector<ImWchar>& codes) {
  std::vector<ImWchar> ranges;
  for (const ImWchar code : codes) {
    if (ranges.empty() || ranges.back() + 1 != code) ranges.insert(ranges.end(), 2, code);
    ranges.back() = code;
  }
  ranges.push_back(0);
  return ranges;
}

}  // namespace

#if !LOCKSTEP_DYNAMIC_FONTS
ImFont* add_face_to_atlas(ImFontAtlas& atlas, const Face& face, int32_t number, float px, const ImWchar* ranges,
                          bool merge) {
  atlas.FontBuilderIO = ImGuiFreeType::GetBuilderForFreeType();
  ImFontConfig config;
  config.FontNo = number;
  config.MergeMode = merge;
  config.FontBuilderFlags = ImGuiFreeTypeBuilderFlags_LightHinting;
  if (face.embolden) config.FontBuilderFlags |= ImGuiFreeTypeBuilderFlags_Bold;
  // The atlas only reads the bytes; its interface forgot the const. It would copy what it does not own, each time
  // anew, and free what it does: so it owns them just while they are added.
  ImFont* const font =
      atlas.AddFontFromMemoryTTF(const_cast<char*>(face.bytes->data()), static_cast<int>(face.bytes->size()),
                                 std::round(px * face.line_per_em), &config, ranges);
  last_font_source(atlas).FontDataOwnedByAtlas = false;
  return font;
}
#endif

Fonts::Fonts(FontFiles files, std::shared_ptr<GlyphLoader> loader)
    : files_(std::move(files)), loader_(std::move(loader)), wanted_(kBasicPlane, false) {
  const size_t end = kDynamicFonts ? kBasicPlane : 0x7F;  // Dynamic fonts rasterize only the glyphs that are used.
  for (size_t code = 0x20; code < end; ++code) wanted_[code] = true;
  want("…“”‘’·×–—→←↑↓✓✗≠=≤≥°²，。：；！？（）、");
}

void Fonts::choose(const Choice& choice) {
  stale_ = stale_ || !(choice == choice_);
  choice_ = choice;
}

bool Fonts::preloads() const { return loader_ == nullptr && !kDynamicFonts; }

void Fonts::want(std::string_view text) const {
  if (!preloads()) return;
  for (size_t at = 0; at < text.size();) {
    const uint32_t code = next_code(text, at);
    if (code < 0x20 || code >= kBasicPlane || wanted_[code]) continue;
    wanted_[code] = true;
    stale_ = true;
  }
}

bool Fonts::refresh(ImFontAtlas& atlas) {
  if (!stale_) return false;
  build(atlas);
  ++generation_;
  stale_ = false;
  return true;
}

void Fonts::build(ImFontAtlas& atlas) {
  atlas.Clear();
  set_atlas_width(atlas, choice_.px > 20 ? 4096 : 2048);
  atlas.Flags |= ImFontAtlasFlags_NoMouseCursors;
  built_.clear();
  ranges_.clear();
  std::vector<ImWchar> codes;
  for (size_t code = 1, end = loader_ == nullptr ? kBasicPlane : 0; code < end; ++code) {
    if (wanted_[code]) codes.push_back(static_cast<ImWchar>(code));
  }
  using scene::Font;
  std::vector<float> bases = {choice_.px};
  if (std::fabs(choice_.stage_px - choice_.px) > 0.3f) bases.push_back(choice_.stage_px);
  if (choice_.detail_px > 0 && choice_.detail_px != choice_.px) bases.push_back(choice_.detail_px);
  for (const float base : bases) {
    for (const float scale : {1.0f, 0.86f, 1.12f}) {
      add(atlas, {Font::kSans, scale * base}, codes);
      add(atlas, {Font::kBold, scale * base}, codes);
      if (scale < 1) add(atlas, {Font::kMono, scale * base}, codes);
    }
  }
  if (choice_.large_numbers) {
    // A picture that needs more room takes the next smaller text size.
    const float usual = views::text_px({.size = {}, .px = choice_.stage_px}, views::TextSize::kUsual);
    for (const float px : {usual, views::kSmallScale * usual}) {
      for (const Font font : {Font::kSans, Font::kBold}) add(atlas, {font, px}, codes);
    }
    add(atlas, {Font::kMono, views::kSmallScale * usual}, codes);
    bases.push_back(usual);
  }
  if (choice_.question_px > 0) {
    for (const Font font : {Font::kSans, Font::kBold}) add(atlas, {font, choice_.question_px}, codes);
    add(atlas, {Font::kMono, 0.86f * choice_.question_px}, codes);
    add(atlas, {Font::kBold, 0.86f * choice_.question_px}, codes);
  }
  if (choice_.headline_px > 0) add(atlas, {Font::kBold, choice_.headline_px}, codes);
  if (choice_.least_px > 0) add(atlas, {Font::kMono, choice_.least_px}, codes);
  if (choice_.floor_px > 0) {
    for (const Font font : {Font::kSans, Font::kBold, Font::kMono}) add(atlas, {font, choice_.floor_px}, codes);
  }
  if (choice_.large_numbers) {
    constexpr std::string_view kLargeGlyphs = " -0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    add(atlas, {Font::kBold, views::kLargeScale * choice_.stage_px}, {kLargeGlyphs.begin(), kLargeGlyphs.end()});
  }
  // The atlas's first font is the default one, so it must have letters.
  if (!built_.empty()) add_icons(atlas, bases);
  if (atlas.Fonts.empty()) atlas.AddFontDefault();
  if (loader_ != nullptr) return loader_->build(atlas);
  build_atlas(atlas);
}

void Fonts::add_icons(ImFontAtlas& atlas, const std::vector<float>& bases) {
  std::vector<ImWchar> codes = {' '};
  for (const std::string_view text : scene::kGlyphTexts) {
    codes.push_back(static_cast<ImWchar>(character_at(text, 0).code));
  }
  std::sort(codes.begin(), codes.end());
  std::set<float> sizes = {choice_.least_px, choice_.floor_px};
  for (const float base : bases) sizes.insert({base, 0.86f * base});
  for (const float px : sizes) {
    if (px > 0) add(atlas, {scene::Font::kIcon, px}, codes);
  }
}

void Fonts::add(ImFontAtlas& atlas, scene::FontSize size, std::vector<ImWchar> missing) {
  const auto is_same = [&](const Built& one) { return one.family == size.font && one.px == size.px; };
  if (std::any_of(built_.begin(), built_.end(), is_same)) return;
  Built built = {.family = size.font, .px = size.px};
  if (loader_ != nullptr && !faces_of(size.font).empty()) {
    built.font = loader_->add_font(atlas, faces_of(size.font), size.px, choice_.language);
    return built_.push_back(built);
  }
  // Takes from `has` what is still missing.
  const auto add_face = [&](const Face& face, int32_t number, const auto& has) {
    std::vector<ImWchar> taken;
    std::copy_if(missing.begin(), missing.end(), std::back_inserter(taken), has);
    if (taken.empty()) return;
    std::erase_if(missing, has);
    ranges_.push_back(ranges_of(taken));
    built.font = add_face_to_atlas(atlas, face, number, size.px, ranges_.back().data(), built.font != nullptr);
  };
  for (const Face& face : faces_of(size.font)) {
    // The first face must come first, since it decides ascent and descent: so in English its
    // punctuation is set aside for a moment.
    const bool english = choice_.language == trace::Language::kEn && face.number_en != face.number;
    const auto is_english = [&](ImWchar code) { return english && is_punctuation(code) && face.has_en[code]; };
    add_face(face, face.number, [&](ImWchar code) { return face.has[code] && !is_english(code); });
    add_face(face, face.number_en, is_english);
  }
  if (built.font != nullptr) built_.push_back(built);
}

const std::vector<Face>& Fonts::faces_of(scene::Font family) const {
  switch (family) {
    case scene::Font::kSans: return files_.sans;
    case scene::Font::kBold: return files_.bold;
    case scene::Font::kMono: return files_.mono;
    case scene::Font::kIcon: return files_.icons;
  }
  return files_.sans;
}

Fonts::Drawn Fonts::at(scene::FontSize size) const {
  const Built* best = nullptr;
  for (const Built& built : built_) {
    if (built.family != size.font) continue;
    if (best == nullptr || std::fabs(built.px - size.px) < std::fabs(best->px - size.px)) best = &built;
  }
  if (best == nullptr) return {ImGui::GetFont(), size.px};
  // Within a tenth of a pixel it is that very size, so that glyphs are not scaled.
  const float scale = std::fabs(best->px - size.px) < 0.1f ? 1 : size.px / best->px;
  return {best->font, font_line_height(*best->font) * scale};
}

std::optional<Fonts::Icon> Fonts::icon(std::string_view text, float px) const {
  if (text.empty() || !has_icons()) return std::nullopt;
  const Drawn drawn = for_text(text, {scene::Font::kIcon, px});
  const auto code = static_cast<ImWchar>(character_at(text, 0).code);
  if (!font_has_glyph(*drawn.font, code)) return std::nullopt;
  const ImFontGlyph& glyph = font_glyph(*drawn.font, code);
  const float scale = drawn.size / font_line_height(*drawn.font);
  return Icon{drawn, {scale * (glyph.X0 + glyph.X1) / 2, scale * (glyph.Y0 + glyph.Y1) / 2}};
}

std::string Fonts::missing(std::string_view text, scene::FontSize size) const {
  ImFont* const font = for_text(text, size).font;
  std::string all;
  for (size_t from = 0; from < text.size();) {
    const uint32_t code = next_code(text, from);
    const bool has = code < kBasicPlane && font_has_glyph(*font, static_cast<ImWchar>(code));
    if (code >= 0x20 && !has) all += utf8(code);
  }
  return all;
}

float Fonts::width(std::string_view text, scene::FontSize size) const {
  if (text.empty()) return 0;  // Dear ImGui takes an end of nullptr for "up to the zero"
  if (size.font == scene::Font::kIcon) return size.px;
  want(text);
  const Drawn drawn = for_text(text, size);
  return drawn.font->CalcTextSizeA(drawn.size, FLT_MAX, 0, text.data(), text.data() + text.size()).x;
}

float Fonts::height(scene::FontSize size) const { return size.font == scene::Font::kIcon ? size.px : at(size).size; }

}  // namespace lockstep::gui
