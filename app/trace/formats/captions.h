// The wording that a picture's captions share with the headlines of a sandbox run.
#pragma once

#include <string>

#include "i18n/messages.h"
#include "scenario/scenario.h"
#include "trace/trace.h"

namespace lockstep::trace {

/// The client or server that a fault strikes, or the two ends of its link.
struct FaultTarget {
  std::string subject;
  std::string peer = {};  ///< the other end of a link
  bool is_two_way = false;
};

FaultTarget fault_target(const Snapshot& snapshot, const scenario::Intervention& fault);

/// The message names the subject as {0} and the peer as {3}. `now` is the state just after the fault.
/// Empty for a fault whose effect has the caption instead.
i18n::Key fault_words(const Trace& run, const Snapshot& now, const scenario::Intervention& fault,
                      const FaultTarget& target);

/// Chinese has a space beside a Latin name, but none between two Chinese words.
std::string without_inner_spaces(std::string text);

}  // namespace lockstep::trace
