// Finds where two runs first behave differently, ignoring network jitter, token values and node name prefixes.
#pragma once

#include <array>
#include <optional>

#include "trace/trace.h"

namespace lockstep::course {

struct FirstDifference {
  TimeUs time_us = 0;
  /// The event and its counterpart, by side. The counterpart may come later or be missing.
  std::array<std::optional<trace::Event>, 2> events = {};
};

/// A change of lock ownership, a write, a task change, a watch notification or a session expiry.
bool is_key_event(trace::EventKind kind);

/// The earliest key event that the other run lacks, or has with another result, order or clearly different time.
/// Both traces must be complete.
std::optional<FirstDifference> first_key_difference(const trace::Trace& left, const trace::Trace& right);

}  // namespace lockstep::course
