// Explains why clients do not get on. The progress check measures that they do not.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "trace/facts.h"
#include "trace/summary/check_input.h"
#include "trace/summary/client_states.h"

namespace lockstep::trace {

/// What could still end a blockage, without a recovery such as a restart.
enum class Relief : uint8_t {
  kNone,          ///< only an acquire timeout
  kExpiry,        ///< the expiry of a session, key or lease, or an election
  kCertainlyDue,  ///< a timer is running out
};

/// Clients that do not get on, or a lock that is left behind.
struct Blockage {
  Harm harm;
  Relief relief = Relief::kExpiry;
  bool is_shared = false;  ///< if one of the clients gives up, the others may get on
};

/// One look at a run. Its lists of clients are in the order of the snapshot's table.
struct Situation {
  const CheckInput& in;
  const Truth& truth;
  const ClientStates& states;
  TimeUs now_us = 0;
  std::vector<std::string> active = {};    ///< the clients with work left, except a fault's victims
  std::vector<std::string> waiting = {};   ///< those of them that wait for a lock that nobody is really using
  std::vector<std::string> late = {};      ///< those of them that should have got on by now
  std::vector<std::string> asleep = {};    ///< those of them that wait without a watch, and have stopped asking
  std::vector<std::string> quitters = {};  ///< other clients, which have canceled their request without being told to
  std::vector<std::string> victims = {};   ///< the clients with work left that are paused, hung or cut off
};

/// nullopt if nobody is late and nothing is in the way. A late client without a known cause gives HarmKind::kStalled.
std::optional<Blockage> blockage_in(const Situation& situation);

}  // namespace lockstep::trace
