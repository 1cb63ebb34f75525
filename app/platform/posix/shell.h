// Starts desktop programs, such as a browser or a dialog, that may outlive Lockstep.
#pragma once

#include <string>
#include <vector>

namespace lockstep::platform {

/// Runs `script` in a session of its own and waits for the shell, but not for its background commands. The arguments
/// are "$1" and so on, so they are never read as code. True if the shell exits with 0.
bool run_shell_script(const std::string& script, const std::vector<std::string>& arguments);

}  // namespace lockstep::platform
