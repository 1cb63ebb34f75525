// Names saved files after a lecture.
#pragma once

#include <string>
#include <string_view>

namespace lockstep::gui {

/// The title's words with dashes between them, which every system accepts in a file's name. It may be empty.
inline std::string title_in_file_name(std::string_view title) {
  constexpr size_t kBytesMax = 120;
  std::string name;
  for (const char c : title) {
    const auto byte = static_cast<unsigned char>(c);
    const bool continues_character = (byte & 0xC0U) == 0x80U;
    if (name.size() >= kBytesMax && !continues_character) break;
    if (byte >= 0x80U || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')) {
      name += c;
    } else if (!name.empty() && !name.ends_with('-')) {
      name += '-';
    }
  }
  if (name.ends_with('-')) name.pop_back();
  return name;
}

}  // namespace lockstep::gui
