// The different effects that one fault can have on ZooKeeper connections. Each is a separate transition.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "explore/ensemble.h"
#include "sim/world.h"

namespace lockstep::explore {

/// What happens to a request that is sent just as the fault begins.
enum class Interrupted : uint8_t {
  kNone,
  kRequestLost,
  kReplyLost,
  kWriteResent,   ///< the client stalls after a database write, and resends it before it reads the reply
  kSessionMoved,  ///< when a link heals, the client reaches another member first, so its earlier request is rejected
};

struct Disruption {
  /// One bit per client: those that lose their connection or, when a paused server resumes, their session.
  uint32_t clients = 0;
  Interrupted interrupted = Interrupted::kNone;
  uint32_t requester = 0;  ///< the client whose request is interrupted

  bool operator==(const Disruption&) const = default;
};

/// A server fault has one transition per subset of the clients.
constexpr size_t kClientsMaxWithServerFaults = 6;

/// Whether the client has a bug option that a brief disconnect can trigger. Other clients recover from one.
bool mishandles_disconnects(const scenario::ClientSpec& client);

/// Every effect that the intervention can have in some state. `client` is its target, if that is a client.
std::vector<Disruption> disruptions_of(const scenario::Scenario& scenario, const Ensemble& ensemble,
                                       const scenario::Intervention& intervention, uint32_t client);

/// Whether the client runs or is paused, is connected, and has no message in flight to or from the server.
bool has_idle_connection(const sim::World& world, uint32_t client);
/// Whether a request is still in flight on a connection that its client has given up.
bool has_abandoned_request(const sim::World& world, uint32_t client);
/// Whether the requester's next line sends a request that can be interrupted in this way.
bool can_interrupt(const sim::World& world, const Disruption& disruption);

/// The suffix of a transition's name, such as " [disconnect A, lose reply A]". `verb` applies to each client.
std::string suffix_of(const scenario::Scenario& scenario, const Disruption& disruption, const std::string& verb);

}  // namespace lockstep::explore
