// The messages between the servers of an ensemble that lead to a key event.
#pragma once

#include <string>
#include <vector>

#include "scene/motion/motion.h"

namespace lockstep::motion {

struct EnsembleMessages {
  std::vector<Flight> flights;  ///< at most one for each link, and each has arrived in the trace
  std::string caption;
};

/// Votes before a new leader, proposals before a log entry, and acknowledgements before a commit. A live run has none.
EnsembleMessages ensemble_messages(const trace::Trace& run, const KeyEvent& key, i18n::Language language);

}  // namespace lockstep::motion
