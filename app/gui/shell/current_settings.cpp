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
  // Places on a route and steps with ids are saved with the progress and the screen.
  if (document.segment() || !document.lesson()->has_positional_ids) return settings;
  settings.part = static_cast<int32_t>(document.session()->beat());
  if (const auto variant = document.session()->variant()) settings.variant = document.lesson()->variants[*variant].id;
  return settings;
}

}  // namespace lockstep::gui
