#include "grade/wait_history.h"

#include "grade/operation.h"

namespace lockstep::grade {

void WaitHistory::observe(const live::SeenPacket& seen, const live::ClientTraffic& traffic, TimeUs now_us) {
  const live::DecodedPacket& packet = seen.packet;
  if (seen.stage == live::RelayStage::kClosed) {
    if (traffic.connections.empty()) restored_watches_ = false;
    // Libraries wait for two thirds of the session timeout, and send a heartbeat after one third.
    if (session_timeout_us_ > 0 && now_us - received_us_ > session_timeout_us_ * 3 / 5) read_timed_out_ = true;
    return;
  }
  if (seen.direction == live::Direction::kBack && seen.stage == live::RelayStage::kForwarded) {
    received_us_ = now_us;
    if (packet.timeout_us > 0) session_timeout_us_ = packet.timeout_us;
  }
  if (live::is_system_node(packet.path)) return;
  if (seen.direction == live::Direction::kForth) {
    if (seen.stage == live::RelayStage::kRead) observe_request(packet, now_us);
    return;
  }
  if (seen.stage != live::RelayStage::kForwarded) return;
  if (packet.role == live::PacketRole::kWatchEvent) {
    woken_ = woken_ || !left_us_;
    if (packet.what == zk::name_of(zk::WatchEventType::kNodeDeleted)) ignored_deletion_ = packet.path;
    return;
  }
  has_tried_ = has_tried_ || packet.creates_lock_node;
  if (packet.sets_watch) woken_ = false;
  if (waiting_since_us_) return;
  const auto replies = traffic.replies.find(packet.what + " " + packet.path);
  if (replies != traffic.replies.end() && replies->second > 1 && has_tried_) waiting_since_us_ = first_request_us_;
  if (packet.sets_watch) waiting_since_us_ = now_us;
}

void WaitHistory::observe_request(const live::DecodedPacket& packet, TimeUs now_us) {
  if (is_request_for(packet.what, {Operation::kSetWatches})) restored_watches_ = true;
  if (is_request_for(packet.what, {Operation::kDelete, Operation::kCloseSession})) leave(now_us);
  if (packet.role != live::PacketRole::kCall) return;
  if (!first_request_us_) first_request_us_ = now_us;
  if (packet.creates_lock_node || packet.sets_watch) left_us_.reset();
  ignored_deletion_.clear();
}

void WaitHistory::leave(TimeUs now_us) {
  if (!left_us_) left_us_ = now_us;
}

TimeUs WaitHistory::waited_us() const { return left_us_ && waiting_since_us_ ? *left_us_ - *waiting_since_us_ : 0; }

}  // namespace lockstep::grade
