#include "gui/teaching/homework/homework_files.h"

#include <algorithm>
#include <string_view>

#include "base/printable.h"
#include "base/utf8.h"
#include "platform/output.h"
#include "platform/places.h"

namespace lockstep::gui {

std::string portable_file_name(const std::string& text) {
  constexpr size_t kNameBytesMax = 120;
  std::string name = base::printable(text);
  name.resize(floor_character_boundary(name, std::min(name.size(), kNameBytesMax)));
  for (char& c : name) {
    if (std::string_view(" /\\:*?\"<>|").contains(c)) c = '-';
  }
  return name;
}

std::string homework_output_path(const std::string& prefix, const std::string& text) {
  const std::string name = portable_file_name(text);
  return scenario::free_name(picture::folder_of(picture::Place::kDocuments) + "/" + prefix + name + ".json");
}

}  // namespace lockstep::gui
