#include "gui/shell/startup/user_options.h"

#include <filesystem>
#include <utility>

#include "platform/user.h"

namespace lockstep::gui::startup {

std::optional<Remembered> saved_settings(const GuiOptions& options) {
  if (options.safe) return std::nullopt;
  return read_remembered(window_file());
}

GuiOptions with_user_data(GuiOptions options) {
  const std::optional<Remembered> last = saved_settings(options);
  return with_user_data(std::move(options), last);
}

GuiOptions with_user_data(GuiOptions options, const std::optional<Remembered>& last) {
  options.progress = progress_file();
  options.today = today;
  options.welcomes = options.file.empty() && !options.live;
  if (options.safe) return options;
  options.remembers = window_file();
  options.resume = resume_file();
  if (!last) return options;
  options.recent = last->recent;
  options.panels = last->panels;
  options.language = last->language;
  options.theme = last->theme;
  options.font_px = last->font_px;
  options.size = last->size;
  options.font_fits = last->size;
  options.place = last->place;
  std::error_code error;
  if (!options.file.empty() || !std::filesystem::exists(last->file, error)) return options;
  options.file = last->file;
  return options;
}

}  // namespace lockstep::gui::startup
