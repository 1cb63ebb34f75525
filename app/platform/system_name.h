// Names the operating system, for bug reports.
#pragma once

#include <string>

namespace lockstep::platform {

/// Such as "Debian GNU/Linux 12 (bookworm)" or "Windows 10.0.22631".
std::string system_name();

/// True on Windows before Windows 10 version 2004.
bool is_unsupported_windows();

}  // namespace lockstep::platform
