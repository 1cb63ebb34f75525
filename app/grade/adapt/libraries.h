// The libraries that tutorials often use: those that are installed, and how to name those that are missing.
#pragma once

#include <string>

#include "base/problem.h"
#include "grade/adapt/inventory.h"

namespace lockstep::grade::adapt {

/// One problem for all of them. It names each library that tutorials often use.
scenario::Problem missing_java_imports(const std::string& input, const Words& names);

/// The class path of the installed utility libraries. With `imports`, only of those that they name.
std::string utility_jars(const Words* imports = nullptr);

}  // namespace lockstep::grade::adapt
