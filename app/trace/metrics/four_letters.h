// What a ZooKeeper server answers to the four-letter words, as somebody at `nc zk1 2181` reads it.
//
// The forms are those of ZooKeeper 3.8. Only what a trace knows is in them: no latencies, no bytes, no build. Times are
// the run's, in milliseconds or as 8.000 s; a client has no address, and stands with its id.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "trace/trace.h"

namespace lockstep::trace {

enum class FourLetters : uint8_t {
  kSrvr,  ///< role, and the last transaction that it has applied
  kMntr,  ///< numbers to monitor
  kCons,  ///< its clients' connections, and what each has asked last
  kDump,  ///< sessions, and the ephemeral nodes that they own
  kWchp,  ///< watches on data by path; those on children are not among them, as on real servers
};
std::string_view name_of(FourLetters word);

enum class ServerReport : uint8_t {
  kSimplified,  ///< `lresp` is the run's time, and only the clients' connections are counted
  kRealistic,   ///< `lresp` is on the server's monotonic clock, and the connection that asks is counted too
};

/// The answer just after event `index`, from what this server knows then: one that is behind answers by its own state.
/// Requires that the scenario's servers are ZooKeeper's, and `server` one of them.
std::string answer_to(FourLetters word, const Trace& trace, int64_t index, const std::string& server,
                      ServerReport report);

}  // namespace lockstep::trace
