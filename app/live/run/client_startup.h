// Decides when a live client is far enough ahead for the next client to start, so that clients queue in the
// scenario's order.
#pragma once

#include <optional>

#include "live/worker/wire.h"

namespace lockstep::live {

class ClientStartup {
 public:
  /// `curator`: the client runs in a JVM, which starts slowly.
  void observe(const ClientReport& report, bool curator, TimeUs now_us);

  [[nodiscard]] bool has_begun() const { return deadline_us_.has_value(); }
  /// True once the first request has been answered, or the wait for that has timed out. If the connection broke instead,
  /// the client has to reconnect and finish its retries first.
  [[nodiscard]] bool is_under_way(TimeUs now_us) const {
    return deadline_us_ && (released_ || now_us >= *deadline_us_);
  }

 private:
  enum class Phase : uint8_t { kFirstRequest, kRetrying, kDone };

  std::optional<TimeUs> deadline_us_;
  Phase phase_ = Phase::kFirstRequest;
  bool released_ = false;  // later clients need not wait for the deadline
};

}  // namespace lockstep::live
