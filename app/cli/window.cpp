#include <filesystem>

#include "cli/shared_options.h"
#include "cli/window.h"
#include "gui/model/remembered.h"
#include "platform/interruption.h"
#include "platform/terminal.h"
#include "platform/user.h"

namespace lockstep {

gui::GuiOptions& add_window_options(cli::Command& command) {
  auto& window = command.make<gui::GuiOptions>();
  add_input(command, window.file, "cli.open.file");
  command.language(window.language, cli::LanguageHint::kNever);
  add_theme(command, window.theme);
  add_font(command, window.font_px);
  add_size(command, window.size);
  command.flag("--safe", window.safe, "cli.open.safe");
  command.flag("--live", window.live, "cli.open.live");
  return window;
}

gui::GuiOptions with_saved_settings(const cli::Command& command, gui::GuiOptions window) {
  window.welcomes = window.file.empty() && !window.live;
  if (window.safe) return window;
  window.remembers = window_file();
  const std::optional<gui::Remembered> last = gui::read_remembered(window.remembers);
  if (!last) return window;
  window.recent = last->recent;
  window.panels = last->panels;
  if (!command.given("--lang")) window.language = last->language;
  if (!command.given("--theme")) window.theme = last->theme;
  if (!command.given("--font")) window.font_px = last->font_px;
  if (!command.given("--size")) {
    window.size = last->size;
    window.place = last->place;
  }
  std::error_code error;
  if (!window.file.empty() || !std::filesystem::exists(last->file, error)) return window;
  window.file = last->file;
  window.variant = last->variant;
  window.part = last->part;
  return window;
}

int run_window(gui::GuiOptions options) {
  terminal::close_own_console();
  options.progress = progress_file();
  options.today = today;
  options.offers_network = true;
  return run_until_interrupted([&](std::function<bool()> interrupted) {
    options.ends = std::move(interrupted);
    return gui::window_main(options);
  });
}

}  // namespace lockstep
