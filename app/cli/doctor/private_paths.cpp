#include "cli/doctor/private_paths.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <utility>
#include <vector>

#include "platform/data_folder.h"
#include "platform/system.h"

#if LOCKSTEP_WITH_LIVE
#include "live/external/jdk.h"
#include "live/system/child_locale.h"
#endif

namespace lockstep::doctor {
namespace {

struct NamedFolder {
  std::string path;
  std::string name;
};

std::string with_forward_slashes(std::string text) {
  if (platform::kIsWindows) std::replace(text.begin(), text.end(), '\\', '/');
  return text;
}

/// Adds every spelling that a message may use.
void add_folder(std::vector<NamedFolder>& all, const std::string& folder, const std::string& name) {
  std::error_code error;
  std::vector<std::string> spellings = {folder, std::filesystem::weakly_canonical(folder, error).string()};
#if LOCKSTEP_WITH_LIVE
  spellings.push_back(live::path_for_java(folder));
#endif
  for (const std::string& spelling : spellings) {
    std::string path = with_forward_slashes(spelling);
    while (path.ends_with('/')) path.pop_back();
    if (path.contains('/')) all.push_back({std::move(path), name});
  }
}

std::vector<NamedFolder> private_folders() {
  std::vector<NamedFolder> all;
  add_folder(all, platform::data_folder(), "LOCKSTEP");
  for (const std::string variable :
       {"HOME", "USERPROFILE", "APPDATA", "XDG_DATA_HOME", "TMPDIR", "TEMP", "TMP", "JAVA_HOME", "ZOOKEEPER_HOME"}) {
    const char* value = std::getenv(variable.c_str());
    const std::string name = platform::kIsWindows ? "%" + variable + "%" : variable == "HOME" ? "~" : "$" + variable;
    if (value != nullptr && *value != '\0') add_folder(all, value, name);
  }
#if LOCKSTEP_WITH_LIVE
  if (const auto jdk = live::find_jdk(); jdk && !jdk.value().is_bundled)
    add_folder(all, std::filesystem::path(jdk.value().java).parent_path().parent_path().string(), "JDK");
#endif
  std::stable_sort(all.begin(), all.end(),
                   [](const NamedFolder& a, const NamedFolder& b) { return a.path.size() > b.path.size(); });
  return all;
}

/// A top-level folder such as /tmp is not part of /var/tmp or /tmpfs. A deeper one is hidden wherever it occurs.
bool is_other_folder(const std::string& text, size_t at, const std::string& path) {
  const auto is_in_name = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '~';
  };
  if (path.rfind('/') != 0) return false;
  return (at > 0 && is_in_name(text[at - 1])) || is_in_name(text[at + path.size()]);
}

}  // namespace

std::string without_private_paths(std::string text) {
  static const std::vector<NamedFolder> kFolders = private_folders();
  for (const auto& [path, name] : kFolders) {
    for (size_t at = 0; (at = with_forward_slashes(text).find(path, at)) != std::string::npos; ++at) {
      if (!is_other_folder(text, at, path)) text.replace(at, path.size(), name);
    }
  }
  return text;
}

}  // namespace lockstep::doctor
