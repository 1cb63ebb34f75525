// The glyph loader sets up most fonts itself. Dear ImGui's builder is the reference.
#include "gui/backend/fonts.h"

#include "gui/backend/imgui_versions.h"
#include "support/catch.h"

#if !LOCKSTEP_DYNAMIC_FONTS

namespace lockstep::layout_test {
namespace {

/// The glyph's position in its line, followed by its pixels.
std::vector<float> shape_of(ImFont& font, ImWchar code) {
  const ImFontGlyph& glyph = *font.FindGlyph(code);
  unsigned char* pixels = nullptr;
  int width = 0;
  int height = 0;
  font.ContainerAtlas->GetTexDataAsRGBA32(&pixels, &width, &height);
  const auto texel = [](float share, int side) { return std::lround(share * static_cast<float>(side)); };
  std::vector<float> shape = {glyph.X0, glyph.Y0, glyph.X1, glyph.Y1};
  for (auto y = texel(glyph.V0, height); y < texel(glyph.V1, height); ++y) {
    for (auto x = texel(glyph.U0, width); x < texel(glyph.U1, width); ++x)
      shape.push_back(pixels[4 * (y * width + x) + 3]);
  }
  return shape;
}

TEST_CASE("fonts that are loaded on demand equal those that Dear ImGui builds") {
  const std::unique_ptr<ImGuiContext, void (*)(ImGuiContext*)> context(ImGui::CreateContext(), ImGui::DestroyContext);
  const gui::FontFiles files = gui::find_font_files();
  gui::Fonts built(files);
  gui::Fonts loaded(files, gui::make_glyph_loader());
  ImFontAtlas built_atlas;
  ImFontAtlas loaded_atlas;
  constexpr std::string_view kText = "A g?\t锁";
  built.want(kText);
  for (const float px : {13.0F, 18.5F, 44.0F}) {
    for (gui::Fonts* fonts : {&built, &loaded}) fonts->choose({.px = px, .stage_px = px});
    REQUIRE(built.refresh(built_atlas));
    REQUIRE(loaded.refresh(loaded_atlas));
    for (const scene::Font family : {scene::Font::kSans, scene::Font::kBold, scene::Font::kMono}) {
      CAPTURE(px, family);
      const scene::FontSize size = {family, px};
      CHECK(loaded.width(kText, size) == built.width(kText, size));
      CHECK(loaded.height(size) == built.height(size));
      for (const char16_t code : std::u16string_view(u"Ag?锁"))
        CHECK(shape_of(*loaded.at(size).font, code) == shape_of(*built.at(size).font, code));
    }
  }
}

}  // namespace
}  // namespace lockstep::layout_test

#endif
