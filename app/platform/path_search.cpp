#include "platform/path_search.h"

#include <cstdlib>
#include <sstream>

#include "platform/system.h"

namespace lockstep::platform {

std::string find_on_path(const std::string& name) {
  const std::vector<std::string> all = find_all_on_path(name);
  return all.empty() ? "" : all.front();
}

std::vector<std::string> find_all_on_path(const std::string& name) {
  std::vector<std::string> all;
  const char* path = std::getenv("PATH");
  std::istringstream folders(path != nullptr ? path : "/usr/bin:/bin");
  for (std::string candidate; std::getline(folders, candidate, kPathListSeparator);) {
    if (kIsWindows) std::erase(candidate, '"');
    if (candidate.empty()) continue;
    candidate.append("/").append(name);
    // Windows folders also hold shell scripts without an extension, which it cannot run.
    if (kIsWindows && !name.ends_with(".exe")) candidate += ".exe";
    if (can_execute(candidate)) all.push_back(candidate);
  }
  return all;
}

}  // namespace lockstep::platform
