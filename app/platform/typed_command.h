// Writes commands as the user would type them in this system's shell.
#pragma once

#include <string>

namespace lockstep::platform {

/// Quoted if necessary.
std::string shell_word(const std::string& path);
/// `started_as` is argv[0]. An absolute path is shortened if the program is in the working folder or on PATH.
std::string typed_program(const std::string& started_as);

}  // namespace lockstep::platform
