// Finds the first difference that the player of two runs marks.
#pragma once

#include <optional>

#include "course/lesson/key_difference.h"
#include "trace/trace.h"

namespace lockstep::gui {

using course::FirstDifference;
using course::is_key_event;

/// The first key difference or, if there is none, the earliest minor one. Both traces must be complete.
std::optional<FirstDifference> first_difference(const trace::Trace& left, const trace::Trace& right);

}  // namespace lockstep::gui
