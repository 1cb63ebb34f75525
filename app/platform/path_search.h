// Finds a program in the folders of PATH.
#pragma once

#include <string>

namespace lockstep::platform {

/// Empty if there is none. The working folder is searched only if PATH names it. `name` needs no ".exe".
std::string find_on_path(const std::string& name);

}  // namespace lockstep::platform
