#include "platform/system_name.h"

#include <fstream>
#include <string_view>

namespace lockstep::platform {

std::string system_name() {
  constexpr std::string_view kKey = "PRETTY_NAME=";
  std::ifstream file("/etc/os-release");
  for (std::string line; std::getline(file, line);) {
    std::erase(line, '"');
    if (line.starts_with(kKey)) return line.substr(kKey.size());
  }
  return "Linux";
}

bool is_unsupported_windows() { return false; }

}  // namespace lockstep::platform
