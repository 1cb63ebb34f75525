#include "platform/user.h"

#include <chrono>
#include <cstdlib>
#include <ctime>
#include <filesystem>

#include "base/paths.h"
#include "platform/system.h"

namespace lockstep {
namespace {

/// What the variable names, if it is a whole path: others are to be ignored.
std::string folder_named(const char* variable) {
  const char* value = std::getenv(variable);
  const std::filesystem::path folder = value != nullptr ? value : "";
  return folder.is_absolute() ? base::path_text(folder) : "";
}

/// The folder that an XDG variable names, or its default. Windows keeps both data and settings in APPDATA.
std::string own_folder_in(const char* variable, const char* below_home) {
  const std::string chosen = folder_named(variable);
  if (!chosen.empty()) return chosen + "/lockstep";
  const std::string home = folder_named(platform::kIsWindows ? "APPDATA" : "HOME");
  return home.empty() ? "" : home + (platform::kIsWindows ? "" : below_home) + "/lockstep";
}

}  // namespace

std::string user_folder() { return own_folder_in("XDG_DATA_HOME", "/.local/share"); }

std::string progress_file() {
  const std::string folder = user_folder();
  return folder.empty() ? "" : folder + "/progress.json";
}

std::string resume_file() {
  const std::string folder = user_folder();
  return folder.empty() ? "" : folder + "/resume.json";
}

std::string window_file() {
  const std::string folder = own_folder_in("XDG_CONFIG_HOME", "/.config");
  return folder.empty() ? "" : folder + "/window.json";
}

std::optional<i18n::Language> locale_language() {
  for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    const char* value = std::getenv(name);
    if (value == nullptr || *value == '\0') continue;
    const std::string locale = value;
    if (locale == "C" || locale == "POSIX" || locale.starts_with("C.")) break;
    return locale.starts_with("zh") ? i18n::Language::kZh : i18n::Language::kEn;
  }
  const std::string system = platform::system_locale();
  if (system.empty()) return std::nullopt;
  return system.starts_with("zh") ? i18n::Language::kZh : i18n::Language::kEn;
}

int32_t today() {
  const std::tm here = platform::local_time(std::time(nullptr));
  const std::chrono::sys_days date = std::chrono::year(here.tm_year + 1900) / (here.tm_mon + 1) / here.tm_mday;
  return static_cast<int32_t>(date.time_since_epoch().count());
}

}  // namespace lockstep
