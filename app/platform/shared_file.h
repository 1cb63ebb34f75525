// Files that another program may have open. On Windows, an open file normally cannot be replaced or removed.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <system_error>

namespace lockstep::platform {

/// Reads up to `count` bytes without keeping the file's owner from replacing it. Empty if it cannot be read.
std::string read_shared_file(const std::string& path, uint64_t offset, size_t count);

/// Like std::filesystem::rename. On Windows it retries for a second, because virus scanners briefly open new files.
void rename_file(const std::filesystem::path& from, const std::filesystem::path& to, std::error_code& error);

}  // namespace lockstep::platform
