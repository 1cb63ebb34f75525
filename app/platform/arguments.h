// The program's command line, which other users of the machine can read.
#pragma once

#include <span>
#include <string>
#include <vector>

namespace lockstep::platform {

/// Returns a copy of the arguments, and overwrites the credentials of any URL in the originals, which `ps` shows.
/// Windows shows another copy, so nothing is hidden there.
std::vector<std::string> take_arguments(std::span<char* const> arguments);

}  // namespace lockstep::platform
