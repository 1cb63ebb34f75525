// Who waits for whom, and which of these waits are a deadlock.
#pragma once

#include <string>
#include <vector>

#include "i18n/language.h"
#include "trace/snapshot.h"

namespace lockstep::trace {

/// The path of the znode that a waiting client is queued behind; empty if it does not wait.
std::string path_ahead(const ClientRow& client);

struct CircularWait {
  std::string client;
  std::string node;   ///< the path that it is queued behind
  std::string owner;  ///< of that node
};

/// The waits that lead back to their own client, one cycle after the other.
std::vector<CircularWait> circular_waits(const Snapshot& snapshot);

/// "Deadlock: A waits for B on /locks/y; B waits for A on /locks/x". Empty without a cycle.
std::string deadlock_text(const Snapshot& snapshot, Language language);

}  // namespace lockstep::trace
