// The tests of single rows from which the facts about waiters are counted.
#pragma once

#include "trace/snapshot.h"

namespace lockstep::trace {

/// A crashed process waits for nothing, whatever it believed last.
inline bool believes_to_wait(const ClientRow& client) {
  return client.belief == Belief::kWaiting && client.process != Process::kCrashed;
}

/// It is running and connected, and has nothing to read or run.
inline bool is_at_rest(const ClientRow& client) {
  return client.process == Process::kRunning && client.connection == Connection::kConnected && client.unread == 0 &&
         client.inputs == 0 && !client.at_line;
}

/// Heartbeats keep a session alive, and wake nobody.
inline bool can_wake(const MessageRow& message) { return message.what != "ping" && message.what != "pong"; }

}  // namespace lockstep::trace
