// Reads the files of a zip into memory, with limits on their size and number.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/problem.h"

namespace lockstep::archive {

struct ZipFile {
  std::string name;  ///< a relative UTF-8 path without "..", such as "week3/anna.zip/work.json"
  scenario::Result<std::string> content;
};

bool has_zip_extension(std::string_view name);
bool is_zip_file(const std::string& path);

/// Includes the files of nested zips, but not those of tools, such as .git. A file that is damaged or larger than
/// `file_bytes_max`, or a nested zip that cannot be read, has a problem as its content. Sorted by name.
scenario::Result<std::vector<ZipFile>> read_zip(const std::string& path, uint64_t file_bytes_max);

}  // namespace lockstep::archive
