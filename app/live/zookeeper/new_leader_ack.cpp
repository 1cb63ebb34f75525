#include "live/zookeeper/new_leader_ack.h"

#include <algorithm>
#include <string>

#include "live/zookeeper/jute.h"

namespace lockstep::live {
namespace {

/// A QuorumPacket consists of a type, a zxid, a buffer and a vector of credentials, which is empty in the handshake.
class QuorumHandshake {
 public:
  bool operator()(Direction direction, char* bytes, size_t count) {
    if (direction == Direction::kBack) {
      leader_info_.append(bytes, std::min(count, kTypeBytes + kZxidBytes - leader_info_.size()));
    } else if (!finished_) {
      finished_ = read_follower(bytes, count);
    }
    return true;
  }

 private:
  static constexpr int32_t kAck = 3;
  static constexpr int32_t kFollowerInfo = 11;
  static constexpr int32_t kAckEpoch = 18;
  static constexpr size_t kTypeBytes = 4;
  static constexpr size_t kZxidBytes = 8;

  /// Returns false while more bytes are needed.
  bool read_follower(char* bytes, size_t count) {
    const size_t offset = from_follower_.size();
    from_follower_.append(bytes, count);
    JuteReader in(from_follower_);
    for (const int32_t expected : {kFollowerInfo, kAckEpoch, kAck}) {
      const int32_t type = in.i32();
      if (!in.ok()) return false;
      if (type != expected) return true;
      if (type == kAck) break;
      in.i64();
      in.text();
      in.count();
    }
    if (leader_info_.size() < kTypeBytes + kZxidBytes) return true;
    const size_t zxid_end = in.position() + kZxidBytes;
    for (size_t at = std::max(offset, in.position()); at < std::min(zxid_end, from_follower_.size()); ++at) {
      bytes[at - offset] = leader_info_[kTypeBytes + at - in.position()];
    }
    return from_follower_.size() >= zxid_end;
  }

  std::string leader_info_;  ///< Type and zxid of the leader's first packet. NEWLEADER has the same zxid.
  std::string from_follower_;
  bool finished_ = false;
};

}  // namespace

Inspector correct_new_leader_ack() { return QuorumHandshake(); }

}  // namespace lockstep::live
