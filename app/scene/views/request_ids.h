// Tells a client's retries from its new requests.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "scene/views/view.h"

namespace lockstep::views {

/// Numbers one client's writes from 1, up to a moment. A retry has the number of the write that it repeats.
class RequestIds {
 public:
  RequestIds(const Moment& moment, std::string client);

  /// Of the write that this event follows from; 0 if the trace does not tell, or if the client never retries.
  int64_t of_event(int64_t event) const;
  /// Likewise of a message.
  int64_t of_message(int64_t message) const;

 private:
  const trace::Trace& run_;
  const std::string client_;
  std::map<int64_t, int64_t> by_event_;
  std::map<int64_t, int64_t> by_message_;
};

}  // namespace lockstep::views
