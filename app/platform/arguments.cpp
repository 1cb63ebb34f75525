#include "platform/arguments.h"

#include <algorithm>
#include <string_view>

namespace lockstep::platform {

std::vector<std::string> take_arguments(std::span<char* const> arguments) {
  constexpr std::string_view kAfterScheme = "://";
  std::vector<std::string> copies(arguments.begin(), arguments.end());
  for (char* const argument : arguments) {
    // A password can contain any character, so a list of URLs is overwritten from its first password to its last.
    const std::string_view text = argument;
    const size_t scheme_end = text.find(kAfterScheme);
    const size_t credentials_end = text.rfind('@');
    if (credentials_end == std::string_view::npos || scheme_end > credentials_end) continue;
    std::fill(argument + scheme_end + kAfterScheme.size(), argument + credentials_end, '*');
  }
  return copies;
}

}  // namespace lockstep::platform
