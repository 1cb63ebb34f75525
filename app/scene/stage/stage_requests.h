// The requests that a Redis server, the billing provider or ZooKeeper has answered, recovered from the trace.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scene/stage/stage_census.h"

namespace lockstep::scene {

enum class RequestOutcome : uint8_t {
  kApplied,
  kNeutral,   ///< a query, or a request that has no answer yet
  kIgnored,   ///< a duplicate that changed nothing
  kRejected,  ///< also a request that the network delays or has lost
  kHarmful,
};

struct RequestLine {
  std::string who = {};
  std::string request = {};
  std::string brief_request = {};
  std::string result = {};
  std::string brief_result = {};
  RequestOutcome outcome = RequestOutcome::kNeutral;
};

/// The recent writes to the znode that the resource's clients follow.
struct ZnodeWriteLog {
  std::vector<RequestLine> lines = {};  ///< oldest first
  std::string damage = {};              ///< what the latest accepted one has overwritten; empty: nothing
  std::string data = {};                ///< what that one has written; empty: unknown
};

ZnodeWriteLog znode_write_log(const StageInput& input, const Census& census);

/// The recent requests to the billing provider, oldest first.
std::vector<RequestLine> provider_requests(const StageInput& input);

/// The client's latest Redis command with its reply. Its request is empty if there is none.
RequestLine last_redis_command(const StageInput& input, const Member& member);

}  // namespace lockstep::scene
