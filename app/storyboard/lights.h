// The three lights of a run that has no script.
#pragma once

#include <vector>

#include "storyboard/run_log.h"

namespace lockstep::storyboard {

/// One for each trace::Invariant, in its order.
std::vector<Light> lights_at(const RunLog& log, int64_t position, i18n::Language language);

}  // namespace lockstep::storyboard
