#include "gui/shell/current_settings.h"

#include <filesystem>

#include "base/paths.h"

namespace lockstep::gui {

Remembered current_settings(const View& view, const Document& document, float scale) {
  Remembered settings = {.language = view.language,
                         .theme = view.theme,
                         .font_px = view.font_px / scale,
                         .recent = view.recent,
                         .panels = view.panels};
  if (document.lesson() == nullptr || document.session() == nullptr) return settings;
  settings.file = base::path_text(std::filesystem::absolute(document.file()));
  return settings;
}

}  // namespace lockstep::gui
