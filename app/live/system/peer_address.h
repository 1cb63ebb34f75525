// Which of a host's addresses a connection has reached.
#pragma once

#include <optional>

#include "live/system/sockets.h"

namespace lockstep::live {

/// The numeric address of the other end; empty if the socket is not connected.
std::optional<Address> peer_address(int socket);

}  // namespace lockstep::live
