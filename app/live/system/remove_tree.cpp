#include "live/system/remove_tree.h"

#include <vector>

#include "platform/system.h"

namespace lockstep::live {

bool remove_tree(const std::filesystem::path& path) {
  std::error_code error;
  if (!platform::kIsWindows) {
    std::filesystem::remove_all(path, error);
    return !error;
  }
  // On Windows, GCC 12's remove_all() never returns while a file cannot be deleted.
  std::vector<std::filesystem::path> entries;
  for (std::filesystem::recursive_directory_iterator at(path, error), end; !error && at != end; at.increment(error))
    entries.push_back(at->path());
  for (; !entries.empty(); entries.pop_back()) std::filesystem::remove(entries.back(), error);
  std::filesystem::remove(path, error);
  return !error;
}

}  // namespace lockstep::live
