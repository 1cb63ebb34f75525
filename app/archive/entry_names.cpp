#include "archive/entry_names.h"

#include <algorithm>
#include <sstream>

#include "archive/tool_files.h"
#include "base/paths.h"
#include "base/printable.h"
#include "platform/text_decoding.h"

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
  // macOS writes undeclared UTF-8, and Windows its own code page. One short name can be valid in several encodings, so
  // all undeclared names are decoded as one text.
  std::vector<size_t> undeclared;
  std::string joined;
  for (size_t i = 0; i < names.size(); ++i) {
    if (stored_name(zip, i, ZIP_FL_ENC_STRICT) == names[i]) continue;  // It is ASCII, or declared as UTF-8.
    undeclared.push_back(i);
    joined += "/" + names[i] + '\0';  // After the slash, a name cannot be taken for a byte order mark.
  }
  std::istringstream decoded(platform::decode_text(joined, platform::LegacyText::kDos));
  for (const size_t i : undeclared) std::getline(decoded, names[i], '\0');
  for (std::string& name : names) name = visible_file_path(name);
  return names;
}

}  // namespace lockstep::archive
