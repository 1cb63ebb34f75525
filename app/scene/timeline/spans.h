// Differences of times that may come from a file and be anything.
#pragma once

#include "trace/time_math.h"

namespace lockstep::scene {

using trace::between;

}  // namespace lockstep::scene
