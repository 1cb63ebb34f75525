// Requests that a server has answered, and Redis keys, as the stage shows them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace lockstep::scene {

enum class RequestOutcome : uint8_t {
  kApplied,
  kNeutral,   ///< a query, or a request that has no answer yet
  kIgnored,   ///< a duplicate that changed nothing
  kRejected,  ///< also a request that the network delays or has lost
  kHarmful,
};

struct RequestLine {
  std::string id = {};  ///< index of its event
  std::string who = {};
  int32_t number = 0;  ///< the client's hue
  std::string request = {};
  std::string brief_request = {};
  std::string result = {};
  std::string brief_result = {};
  RequestOutcome outcome = RequestOutcome::kNeutral;
  std::string subject = {};  ///< the task or znode that it is about
  std::string tooltip = {};
  std::string age = {};  ///< "1.2 s ago"; empty: not shown
};

/// A total above a request log, such as "T2: 2 bills".
struct RequestTotal {
  std::string text = {};
  bool harmful = false;
};

/// The requests that a second system has received, shown beside the database.
struct RequestLog {
  std::string id = {};  ///< of its region; empty: there is no such system
  std::string title = {};
  std::string note = {};
  std::vector<RequestTotal> totals = {};
  std::vector<RequestLine> lines = {};  ///< oldest first
  std::string damage = {};              ///< what the latest accepted request has overwritten; empty: nothing
  std::string data = {};                ///< what that request has written; empty: unknown
};

/// The lock's key on one Redis server.
struct RedisKeyView {
  std::string server = {};
  std::string owner = {};  ///< empty: no client of this run
  int32_t number = 0;      ///< the owner's hue
  std::string value = {};  ///< shortened and quoted
  std::string ttl = {};    ///< the time that is left
};

/// A Redis server's clock jump, or a blocked link between it and a client.
struct RedisFaultView {
  std::string server = {};
  std::string id = {};  ///< of its region
  std::string text = {};
  std::string brief_text = {};
};

struct RedisView {
  std::vector<RedisKeyView> keys = {};     ///< of the running servers that have the key
  std::vector<std::string> values = {};    ///< by column: the value of the client's key; empty: it has none
  std::vector<RequestLine> commands = {};  ///< by column: the client's latest command; empty request: none
  std::vector<RedisFaultView> faults = {};
};

}  // namespace lockstep::scene
