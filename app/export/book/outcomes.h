// The options of a step's act or pick, each of which opens its picture and outcome.
#pragma once

#include "export/book/figure.h"
#include "storyboard/describe.h"

namespace lockstep::book {

/// Empty if the step has none. `moment` is the step's own.
Html outcomes_of(const Page& page, const Moment& moment, const storyboard::AtStep& place);

}  // namespace lockstep::book
