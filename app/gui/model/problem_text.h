// A problem, as the window shows it.
#pragma once

#include <string>

#include "base/problem.h"
#include "platform/host.h"

namespace lockstep::gui {

/// A browser's folders are the program's own, and mean nothing to the user, so there a file has only its name.
std::string shown_path(const std::string& path, const platform::Host& host = platform::host());

/// Shortens the paths in its message too.
std::string problem_text(scenario::Problem problem, const platform::Host& host = platform::host());

}  // namespace lockstep::gui
