#include <cstdio>
#include <cstdlib>

#include "cli/shared_options.h"
#include "course/catalog/lesson_reference.h"
#include "gui/model/gui.h"
#include "i18n/messages.h"

namespace lockstep::cli {
namespace {

bool parse_size(const std::string& text, scene::Size& size) {
  int width = 0;
  int height = 0;
  char rest = 0;
  // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): five digits cannot overflow.
  if (std::sscanf(text.c_str(), "%5dx%5d%c", &width, &height, &rest) != 2) return false;
  if (width < 320 || height < 240 || width > 16384 || height > 16384) return false;
  size = {static_cast<float>(width), static_cast<float>(height)};
  return true;
}

double parse_decimal(const std::string& option, const std::string& text, double least, double most,
                     const char* expected_key) {
  char* end = nullptr;
  const double number = std::strtod(text.c_str(), &end);
  if (*end == '\0' && number >= least && number <= most) return number;
  reject_value(option, text, i18n::diagnostic(expected_key, least, most));
}

Option& accept_ids(Option& option) {
  option.accepts_ids = true;
  option.read = [read = option.read](const std::string& word) {
    const auto file = course::referenced_file(word);
    if (!file) throw UsageError(scenario::describe(file.problems().front()));
    read(file.value());
  };
  return option;
}

}  // namespace

Option& add_input(Command& command, std::string& file, const std::string& help) {
  return accept_ids(command.argument("FILE", file, help));
}

Option& add_input(Command& command, std::vector<std::string>& files, const std::string& help) {
  return accept_ids(command.argument("FILE", files, help));
}

Option& add_backend(Command& command, Backend& backend) {
  return command.choice("--backend", backend, {{"sim", Backend::kSimulated}, {"live", Backend::kLive}},
                        "cli.option.backend");
}

Option& add_format(Command& command, Output& format, const std::string& help) {
  return command.choice("--format", format, {{"text", Output::kText}, {"json", Output::kJson}}, help);
}

Option& add_tick(Command& command, std::optional<int>& tick_ms) {
  return command.number("--tick", "MS", tick_ms, {1, 60'000}, "cli.option.tick");
}

Option& add_theme(Command& command, scene::Theme& theme) {
  return command.choice(
      "--theme", theme,
      {{"dark", scene::Theme::kDark}, {"light", scene::Theme::kLight}, {"print", scene::Theme::kPrint}},
      "cli.option.theme");
}

Option& add_size(Command& command, scene::Size& size) {
  const auto read = [&size](const std::string& text) {
    if (!parse_size(text, size)) reject_value("--size", text, i18n::diagnostic("cli.usage.size"));
  };
  return command.add({"--size", "WxH", "cli.option.size", read});
}

Option& add_font(Command& command, float& font_px) {
  const auto read = [&font_px](const std::string& text) {
    font_px = static_cast<float>(parse_decimal("--font", text, gui::kFontPxMin, gui::kFontPxMax, "cli.usage.font"));
  };
  return command.add({"--font", "PX", "cli.option.font", read});
}

Option& add_speed(Command& command, double& speed) {
  const auto read = [&speed](const std::string& text) {
    speed = parse_decimal("--speed", text, 0.1, 16, "cli.usage.number");
  };
  return command.add({"--speed", "X", "cli.option.speed", read});
}

Option& add_message_language(Command& command) {
  Option& option = command.language(command.make<i18n::Language>(), LanguageHint::kNever);
  option.help = "cli.option.message_lang";
  return option;
}

}  // namespace lockstep::cli
