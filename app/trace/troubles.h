// What is wrong with a client or a server at one moment.
#pragma once

#include <cstdint>
#include <string>

#include "trace/snapshot.h"

namespace lockstep::trace {

/// If several apply, the one that is listed first counts.
enum class Trouble : uint8_t {
  kNone,
  kCrashed,
  kPaused,
  kHung,
  kCutOff,       ///< from the lock service; a server cannot reach a majority
  kRepliesLost,  ///< of the lock service or the resource
  kDelayed,      ///< a message waits on a link that is held
  kCutOffFromResource,
  kWriteDelayed,
};

Trouble process_trouble(Process process);
Trouble trouble_of(const Snapshot& now, const std::string& client, const ClientRow& row);
Trouble trouble_of(const Snapshot& now, const std::string& server, const ServerRow& row);
/// kNone before its first session, after its last, and once it has crashed.
Connection known_connection(const ClientRow& row);
/// Whether a request of the client waits on its link to the resource, which is held.
bool has_delayed_write(const Snapshot& now, const std::string& client);

}  // namespace lockstep::trace
