#include "platform/system_name.h"

#include <fmt/format.h>

#include "platform/windows/win32.h"

namespace lockstep::platform {

std::string system_name() {
  OSVERSIONINFOW version = {.dwOSVersionInfoSize = sizeof version};
  GetVersionExW(&version);  // The manifest makes it report the real version.
  return fmt::format("Windows {}.{}.{}", version.dwMajorVersion, version.dwMinorVersion, version.dwBuildNumber);
}

}  // namespace lockstep::platform
