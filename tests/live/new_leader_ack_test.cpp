// The packet layout is that of QuorumPacket in zookeeper.jute, and the types are those of Leader.java.
#include "live/zookeeper/new_leader_ack.h"

#include <algorithm>
#include <string>

#include "support/catch.h"

namespace lockstep::live {
namespace {

constexpr int64_t kOldProposal = 0x100000009;
constexpr int64_t kSecondEpoch = 0x200000000;

std::string quorum_packet(int type, int64_t zxid, size_t data_bytes = 0) {
  std::string bytes;
  const auto put = [&](int64_t value, int size) {
    while (size-- > 0) bytes += static_cast<char>(value >> (8 * size));
  };
  put(type, 4);
  put(zxid, 8);
  put(data_bytes == 0 ? -1 : static_cast<int64_t>(data_bytes), 4);
  bytes.append(data_bytes, '\3');
  put(-1, 4);
  return bytes;
}

std::string inspected(Inspector& inspect, Direction direction, std::string bytes, size_t portion) {
  for (size_t at = 0; at < bytes.size(); at += portion) {
    REQUIRE(inspect(direction, &bytes[at], std::min(portion, bytes.size() - at)));
  }
  return bytes;
}

}  // namespace

TEST_CASE("an ACK that overtakes the ACK of NEWLEADER gets its zxid, however the bytes are split") {
  const std::string follower_info = quorum_packet(11, 0x100000000, 20);
  const std::string leader_info_and_diff = quorum_packet(17, kSecondEpoch, 4) + quorum_packet(13, kOldProposal);
  const std::string ack_epoch = quorum_packet(18, kOldProposal - 1, 4);
  const std::string later = quorum_packet(3, kSecondEpoch) + quorum_packet(3, kSecondEpoch + 1);
  for (const int64_t first : {kOldProposal, kSecondEpoch}) {
    for (size_t portion = 1; portion < 90; ++portion) {
      CAPTURE(first, portion);
      Inspector inspect = correct_new_leader_ack();
      const auto with_first_ack = [&](int64_t zxid) { return ack_epoch + quorum_packet(3, zxid).append(later); };
      CHECK(inspected(inspect, Direction::kForth, follower_info, portion) == follower_info);
      CHECK(inspected(inspect, Direction::kBack, leader_info_and_diff, portion) == leader_info_and_diff);
      CHECK(inspected(inspect, Direction::kForth, with_first_ack(first), portion) == with_first_ack(kSecondEpoch));
    }
  }
}

TEST_CASE("Redis replication passes the NEWLEADER correction unchanged") {
  Inspector inspect = correct_new_leader_ack();
  const std::string ping = "*1\r\n$4\r\nPING\r\n";
  for (int round = 0; round < 5; ++round) {
    CHECK(inspected(inspect, Direction::kForth, ping, 3) == ping);
    CHECK(inspected(inspect, Direction::kBack, "+PONG\r\n", 3) == "+PONG\r\n");
  }
}

}  // namespace lockstep::live
