// Names the operating system, for bug reports.
#pragma once

#include <string>

namespace lockstep::platform {

/// Such as "Debian GNU/Linux 12 (bookworm)" or "Windows 10.0.22631".
std::string system_name();

}  // namespace lockstep::platform
