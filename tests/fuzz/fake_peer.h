// Lets code that reads from sockets be fuzzed without a network. The linker redirects connect() and send() here, and
// everything sent is discarded.
#pragma once

#include <string>

#include "live/system/sockets.h"

namespace lockstep::fuzz {

/// A socket that delivers `bytes` and then reaches its end.
live::Descriptor socket_with(const std::string& bytes);

/// Makes the next connect() succeed with socket_with(bytes), and returns an address for it. Later calls are refused.
live::Address server_with(const std::string& bytes);

}  // namespace lockstep::fuzz
