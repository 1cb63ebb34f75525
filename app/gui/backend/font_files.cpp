#include "gui/backend/font_files.h"

#include <ft2build.h>
#include FT_FREETYPE_H

#include <array>
#include <fstream>
#include <map>
#include <optional>

#include "gui/backend/bundled_font.h"
#include "gui/backend/system_fonts.h"
#include "platform/bundled_fonts.h"

namespace lockstep::gui {
namespace {

/// In order of preference.
constexpr std::array kChineseFamilies = {"Noto Sans CJK SC", "WenQuanYi Micro Hei", "WenQuanYi Zen Hei", "sans-serif"};
constexpr std::array kLatinFamilies = {"Noto Sans", "DejaVu Sans", "sans-serif"};
constexpr std::array kMonoFamilies = {"DejaVu Sans Mono", "Noto Sans Mono", "Noto Sans Mono CJK SC", "monospace"};
constexpr std::array kIconFamilies = {"FontAwesome"};
/// See Face::number_en.
constexpr const char* kNarrowQuotesFamily = "Noto Sans CJK KR";

/// Reads files once each, and looks at the faces in them.
class Shelf {
 public:
  Shelf() { FT_Init_FreeType(&library_); }
  ~Shelf() { FT_Done_FreeType(library_); }
  Shelf(const Shelf&) = delete;
  Shelf& operator=(const Shelf&) = delete;

  template <size_t N>
  std::optional<Face> first_of(const std::array<const char*, N>& families, FontQuery query = {}) {
    for (const char* family : families) {
      query.family = family;
      if (std::optional<Face> face = open(query)) return face;
    }
    return std::nullopt;
  }

 private:
  /// With bundled fonts the system is not asked, since it may have no font configuration.
  std::optional<FontLocation> locate(const FontQuery& query) const {
    return bundled_.empty() ? locate_font(query) : locate_bundled_font(bundled_, query);
  }

  std::shared_ptr<const std::string> bytes_of(const std::string& file) {
    std::shared_ptr<const std::string>& bytes = files_[file];
    if (bytes != nullptr) return bytes;
    std::ifstream in(file, std::ios::binary | std::ios::ate);
    if (!in) return nullptr;
    std::string text(static_cast<size_t>(in.tellg()), 0);
    in.seekg(0);
    in.read(text.data(), static_cast<std::streamsize>(text.size()));
    if (in) bytes = std::make_shared<const std::string>(std::move(text));
    return bytes;
  }

  FT_Face load(const std::string& bytes, int32_t number) {
    FT_Face face = nullptr;
    const auto* data = reinterpret_cast<const FT_Byte*>(bytes.data());
    if (FT_New_Memory_Face(library_, data, static_cast<FT_Long>(bytes.size()), number, &face) != 0) {
      return nullptr;
    }
    return face;
  }

  std::vector<bool> glyphs_of(const FT_Face face) {
    std::vector<bool> has(kBasicPlane, false);
    FT_UInt glyph = 0;
    for (FT_ULong code = FT_Get_First_Char(face, &glyph); glyph != 0 && code < kBasicPlane;
         code = FT_Get_Next_Char(face, code, &glyph)) {
      has[code] = true;
    }
    return has;
  }

  std::optional<Face> open(const FontQuery& query) {
    const std::optional<FontLocation> location = locate(query);
    if (!location) return std::nullopt;
    Face result;
    result.bytes = bytes_of(location->file);
    if (result.bytes == nullptr) return std::nullopt;
    result.number = result.number_en = location->index;
    if (query.chinese) {
      const auto english = locate({.family = kNarrowQuotesFamily, .bold = query.bold});
      if (english && english->file == location->file) result.number_en = english->index;
    }
    const FT_Face face = load(*result.bytes, result.number);
    if (face == nullptr || face->units_per_EM == 0) return std::nullopt;
    result.line_per_em = static_cast<float>(face->ascender - face->descender) / static_cast<float>(face->units_per_EM);
    result.has = glyphs_of(face);
    FT_Done_Face(face);
    if (result.number_en != result.number) {
      const FT_Face english = load(*result.bytes, result.number_en);
      result.has_en = glyphs_of(english);
      FT_Done_Face(english);
    }
    return result;
  }

  const std::string bundled_ = platform::bundled_fonts_folder();
  FT_Library library_ = nullptr;
  std::map<std::string, std::shared_ptr<const std::string>, std::less<>> files_;
};

}  // namespace

FontFiles find_font_files() {
  Shelf shelf;
  FontFiles files;
  const std::optional<Face> cjk = shelf.first_of(kChineseFamilies, {.chinese = true});
  const std::optional<Face> latin = shelf.first_of(kLatinFamilies);
  files.chinese = cjk.has_value();
  for (const auto& face : {cjk, latin}) {
    if (face) files.sans.push_back(*face);
  }
  std::optional<Face> cjk_bold = shelf.first_of(kChineseFamilies, {.bold = true, .chinese = true});
  if (!cjk_bold && cjk) {
    cjk_bold = cjk;
    cjk_bold->embolden = true;
  }
  for (const auto& face : {cjk_bold, shelf.first_of(kLatinFamilies, {.bold = true}), latin}) {
    if (face) files.bold.push_back(*face);
  }
  if (const std::optional<Face> mono = shelf.first_of(kMonoFamilies)) files.mono.push_back(*mono);
  files.mono.insert(files.mono.end(), files.sans.begin(), files.sans.end());
  if (const std::optional<Face> icons = shelf.first_of(kIconFamilies)) files.icons.push_back(*icons);
  return files;
}

}  // namespace lockstep::gui
