#include "cli/window.h"

#include <optional>

#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "gui/model/large_trace.h"
#include "gui/model/remembered.h"
#include "gui/shell/startup/user_options.h"
#include "i18n/messages.h"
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

gui::GuiOptions with_saved_settings(const cli::Command& command, const gui::GuiOptions& window) {
  const std::optional<gui::Remembered> settings = gui::startup::saved_settings(window);
  gui::GuiOptions saved = gui::startup::with_user_data(window, settings);
  if (command.given("--lang")) saved.language = window.language;
  if (command.given("--theme")) saved.theme = window.theme;
  if (command.given("--font")) saved.font_px = window.font_px;
  if (command.given("--size")) {
    saved.size = window.size;
    saved.place.reset();
  }
  // What is printed before the window opens is in the window's language too.
  if (settings) i18n::set_diagnostic_language(saved.language);
  return saved;
}

int run_window(gui::GuiOptions options) {
  terminal::close_own_console();
  options.progress = progress_file();
  options.today = today;
  options.offers_network = true;
  return run_until_interrupted([&](std::function<bool()> interrupted) {
    options.ends = std::move(interrupted);
    std::optional<ProgressLine> reading;
    if (gui::is_large_trace(options.file)) reading.emplace(i18n::diagnostic("cli.working.reading", options.file));
    options.after_reading = [&] { reading.reset(); };
    return gui::window_main(options);
  });
}

}  // namespace lockstep
