#include "i18n/hints.h"

#include <atomic>

namespace lockstep::i18n {
namespace {

constexpr std::string_view kInstalledName = "lockstep";

/// How the program was started. There is one per process, and only `in_window` changes after threads have started.
struct Usage {
  std::string name{kInstalledName};
  bool has_name = false;
  std::atomic<bool> in_window = false;
};

Usage& usage() {
  static Usage one;
  return one;
}

bool is_read_on_other_computers(Key key) {
  return key == "cli.servers.invitation" || key == "course.checkpoint.see_run" || key == "web.text_version_missing";
}

}  // namespace

const std::string& program_name() { return usage().name; }

void set_program_name(std::string name) {
  usage().name = std::move(name);
  usage().has_name = true;
}

bool has_program_name() { return usage().has_name; }

void use_window_hints() { usage().in_window = true; }

std::string adjusted_hint(Language language, Key key, std::string_view pattern) {
  if (usage().in_window && pattern.contains(" --")) {
    const std::string other = std::string(key) + ".in_window";
    if (message(language, other) != other) return std::string(message(language, other));
  }
  if (is_read_on_other_computers(key)) return {};
  constexpr std::string_view kCommandStart = "lockstep ";
  std::string text;
  for (size_t at = pattern.find(kCommandStart); at != std::string_view::npos; at = pattern.find(kCommandStart)) {
    text += pattern.substr(0, at);
    for (const char letter : program_name()) {
      text += letter;
      if (letter == '{' || letter == '}') text += letter;  // The result is a format string.
    }
    pattern.remove_prefix(at + kInstalledName.size());
  }
  if (!text.empty()) text += pattern;
  return text;
}

}  // namespace lockstep::i18n
