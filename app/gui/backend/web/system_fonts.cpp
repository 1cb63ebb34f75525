// The page brings its own fonts; see packaging/web/subset_fonts.py.
#include "gui/backend/system_fonts.h"

#include <filesystem>

#include "platform/data_folder.h"

namespace lockstep::gui {

std::optional<FontLocation> locate_font(const FontQuery& query) {
  std::string family = query.family;
  const bool narrow_quotes = family == "Noto Sans CJK KR";  // the second face of the Chinese collection
  if (narrow_quotes) family = "Noto Sans CJK SC";
  const std::string file = platform::data_folder() + "/fonts/" + family + (query.bold ? " Bold" : "");
  if (!std::filesystem::exists(file)) return std::nullopt;
  return FontLocation{file, narrow_quotes ? 1 : 0};
}

}  // namespace lockstep::gui
