#include "platform/data_folder.h"

#include <filesystem>
#include <system_error>

namespace lockstep::platform {

std::string data_folder() {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path bin = fs::read_symlink("/proc/self/exe", error).parent_path();
  if (error) return kSourceFolder;
  const fs::path installed = bin.parent_path() / "share/lockstep-course";
  for (const fs::path& folder : {bin, installed, bin.parent_path()}) {
    if (fs::is_directory(folder / "assets", error)) return folder.string();
  }
  return kSourceFolder[0] == '\0' ? installed.string() : kSourceFolder;
}

}  // namespace lockstep::platform
