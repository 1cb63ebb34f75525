#include "gui/backend/bundled_font.h"

#include <string_view>

namespace lockstep::gui {

std::optional<FontLocation> locate_bundled_font(const std::string& folder, const FontQuery& query) {
  const std::string_view family = query.family;
  // The faces in Noto's collections are ordered JP, KR, SC, TC, HK.
  const std::string collection = folder + (query.bold ? "/NotoSansCJK-Bold.ttc" : "/NotoSansCJK-Regular.ttc");
  if (family == "Noto Sans CJK KR") return FontLocation{collection, 1};
  if (family == "Noto Sans CJK SC") return FontLocation{collection, 2};
  if (family == "DejaVu Sans") return FontLocation{folder + (query.bold ? "/DejaVuSans-Bold.ttf" : "/DejaVuSans.ttf")};
  if (family == "DejaVu Sans Mono" && !query.bold) return FontLocation{folder + "/DejaVuSansMono.ttf"};
  if (family == "FontAwesome" && !query.bold) return FontLocation{folder + "/FontAwesome.otf"};
  return std::nullopt;
}

}  // namespace lockstep::gui
