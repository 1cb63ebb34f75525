// Deletes a folder with its contents.
#pragma once

#include <filesystem>

namespace lockstep::live {

/// True if it no longer exists. On Windows, a file that another program has open stays.
bool remove_tree(const std::filesystem::path& path);

}  // namespace lockstep::live
