// Reads the stack trace of an exception that a program caught and printed itself, as the starters do.
#pragma once

#include "grade/adapt/inventory.h"

namespace lockstep::grade::adapt {

/// The last stack trace in the output, as a probe's "exception" record. Empty if there is none.
Words printed_exception(const Inventory& inventory, const Words& output);

}  // namespace lockstep::grade::adapt
