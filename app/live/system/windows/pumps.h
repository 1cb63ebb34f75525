// Windows cannot wait for pipes and sockets together, so threads copy between the two.
#pragma once

#include "live/system/descriptor_io.h"
#include "live/system/native_socket.h"
#include "platform/windows/win32.h"

namespace lockstep::live {

using SharedSocket = std::shared_ptr<const Descriptor>;

/// Copies until `source` ends, and then ends the socket's stream. Returns an event that is set at that point.
platform::Handle pump_to_socket(platform::Handle source, SharedSocket socket);

/// Copies until the socket's stream ends, and then closes `target`.
void pump_from_socket(SharedSocket socket, platform::Handle target);

}  // namespace lockstep::live
