#include "archive/entry_names.h"

#include <algorithm>
#include <sstream>

#include "archive/tool_files.h"
#include "base/paths.h"
#include "base/printable.h"
#include "base/utf8.h"
#include "platform/gbk.h"

namespace lockstep::archive {
namespace {

std::string stored_name(zip_t* zip, size_t index, zip_flags_t encoding) {
  const char* name = zip_get_name(zip, index, encoding);
  return name == nullptr ? "" : name;
}

std::string visible_file_path(std::string name) {
  std::replace(name.begin(), name.end(), '\\', '/');
  if (name.ends_with('/')) return {};
  std::istringstream parts(base::printable(name));
  std::string path;
  for (std::string part; std::getline(parts, part, '/');) {
    if (part.empty() || part == "." || part == "..") continue;
    if (is_tool_file(part)) return {};
    path.append(path.empty() ? "" : "/").append(base::valid_file_name(part));
  }
  return path;
}

}  // namespace

std::vector<std::string> entry_names(zip_t* zip) {
  std::vector<std::string> names(static_cast<size_t>(zip_get_num_entries(zip, 0)));
  for (size_t i = 0; i < names.size(); ++i) names[i] = stored_name(zip, i, ZIP_FL_ENC_RAW);
  // macOS writes undeclared UTF-8, and Chinese Windows undeclared GBK. A short GBK name can also be valid UTF-8, so
  // all names decide together.
  const bool all_utf8 = std::all_of(names.begin(), names.end(),
                                    [](const std::string& name) { return find_invalid_utf8(name) == name.size(); });
  for (size_t i = 0; i < names.size(); ++i) {
    const bool undeclared = stored_name(zip, i, ZIP_FL_ENC_STRICT) != names[i];  // libzip then assumes CP437
    if (undeclared && !all_utf8)
      names[i] = platform::gbk_to_utf8(names[i]).value_or(stored_name(zip, i, ZIP_FL_ENC_GUESS));
    names[i] = visible_file_path(names[i]);
  }
  return names;
}

}  // namespace lockstep::archive
