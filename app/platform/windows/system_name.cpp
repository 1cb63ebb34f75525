#include "platform/system_name.h"

#include <fmt/format.h>

#include "platform/windows/win32.h"

namespace lockstep::platform {
namespace {

OSVERSIONINFOW windows_version() {
  OSVERSIONINFOW version = {.dwOSVersionInfoSize = sizeof version};
  GetVersionExW(&version);  // The manifest makes it report the real version.
  return version;
}

}  // namespace

bool is_unsupported_windows() {
  constexpr DWORD kBuildOfVersion2004 = 19041;
  return windows_version().dwBuildNumber < kBuildOfVersion2004;
}

std::string system_name() {
  const OSVERSIONINFOW version = windows_version();
  return fmt::format("Windows {}.{}.{}", version.dwMajorVersion, version.dwMinorVersion, version.dwBuildNumber);
}

}  // namespace lockstep::platform
