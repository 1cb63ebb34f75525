// What a client's packets show about how it has waited for the lock.
#pragma once

#include <optional>
#include <string>

#include "live/external/external_client.h"

namespace lockstep::grade {

/// Times are real, because a program's own timeout is.
class WaitHistory {
 public:
  /// Call after the client has observed the packet.
  void observe(const live::SeenPacket& seen, const live::ClientTraffic& traffic, TimeUs now_us);
  /// The client has stopped asking for the lock. Only the first call after a wait counts.
  void leave(TimeUs now_us);

  /// The server has answered a create of a lock node.
  bool has_tried() const { return has_tried_; }
  /// How long it had watched or polled when it left; 0 if it has not left, or never waited.
  TimeUs waited_us() const;
  /// Since its first request; 0 if it has sent none.
  TimeUs tried_us(TimeUs now_us) const { return now_us - first_request_us_.value_or(now_us); }
  /// A notification arrived after its last watch was set, and before it left.
  bool woken() const { return woken_; }
  /// The node whose deletion it was notified of, if it has sent no request since.
  const std::string& ignored_deletion() const { return ignored_deletion_; }
  /// Its library has set watches again on the current connection. ClientTraffic::watches does not list those.
  bool restored_watches() const { return restored_watches_; }
  /// A connection ended after so long a silence from the server that a client library would give it up.
  bool read_timed_out() const { return read_timed_out_; }

 private:
  void observe_request(const live::DecodedPacket& packet, TimeUs now_us);

  std::optional<TimeUs> first_request_us_;
  std::optional<TimeUs> waiting_since_us_;
  std::optional<TimeUs> left_us_;
  std::string ignored_deletion_;
  TimeUs received_us_ = 0;
  TimeUs session_timeout_us_ = 0;
  bool read_timed_out_ = false;
  bool has_tried_ = false;
  bool woken_ = false;
  bool restored_watches_ = false;
};

}  // namespace lockstep::grade
