// The checks of `lockstep doctor`. They use only this computer, and report in the language of diagnostics.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "i18n/messages.h"

namespace lockstep::doctor {

struct Finding {
  std::string text;
  std::string remedy = {};  ///< empty if it works
};

struct Check {
  i18n::Key name;
  Finding (*run)();
  bool is_optional = false;  ///< most of the course works without it
};

/// The checks that this build has, in the order of the report.
std::vector<Check> checks();

}  // namespace lockstep::doctor
