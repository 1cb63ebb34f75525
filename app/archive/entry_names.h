// Decodes the names in a zip, which often does not declare their encoding.
#pragma once

#include <zip.h>

#include <string>
#include <vector>

namespace lockstep::archive {

/// By entry index: a relative UTF-8 path without "..". Empty for folders, and for what is_tool_file() names.
std::vector<std::string> entry_names(zip_t* zip);

}  // namespace lockstep::archive
