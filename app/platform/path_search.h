// Finds a program in the folders of PATH.
#pragma once

#include <string>
#include <vector>

namespace lockstep::platform {

/// Empty if there is none. The working folder is searched only if PATH names it. `name` needs no ".exe".
std::string find_on_path(const std::string& name);

/// Every match, in the order of PATH.
std::vector<std::string> find_all_on_path(const std::string& name);

}  // namespace lockstep::platform
