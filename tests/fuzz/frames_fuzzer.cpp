// Feeds one connection to the parsers of ZooKeeper's wire protocol, without a network.
// The input is the client's bytes, "<<<<", and the server's bytes.
#include <string>
#include <tuple>
#include <vector>

#include "classroom/doorkeeper.h"
#include "fake_peer.h"
#include "live/zookeeper/greeting.h"
#include "live/zookeeper/jute.h"
#include "live/zookeeper/packet_decoder.h"
#include "live/zookeeper/ping_counter.h"
#include "live/zookeeper/server_links.h"
#include "live/zookeeper/zookeeper_guard.h"
#include "live/zookeeper/zookeeper_request.h"
#include "recipes/bug.h"

using namespace lockstep;
using namespace lockstep::live;

namespace {

std::vector<std::string> split_frames(const std::string& bytes) {
  std::vector<std::string> frames;
  JuteReader in(bytes);
  for (std::string frame = in.text(); in.ok(); frame = in.text()) frames.push_back(frame);
  return frames;
}

void feed_in_halves(PacketDecoder& decoder, Direction direction, const std::string& bytes) {
  decoder.feed(direction, bytes.substr(0, bytes.size() / 2));
  decoder.feed(direction, bytes.substr(bytes.size() / 2));
}

bool passes_doorkeeper(Deletes deletes, std::string sent, std::string received) {
  SessionMasks masks;
  Doorkeeper doorkeeper(masks, deletes);
  doorkeeper(Direction::kBack, received.data(), received.size());
  return doorkeeper(Direction::kForth, sent.data(), sent.size());
}

void check_requests(const std::string& sent, const std::string& received) {
  const bool passes = passes_doorkeeper(Deletes::kAll, sent, received);
  require(!passes_doorkeeper(Deletes::kOwn, sent, received) || passes, "the stricter doorkeeper allowed more");
  const std::vector<std::string> requests = split_frames(sent);
  const std::vector<std::string> replies = split_frames(received);
  for (size_t i = 1; i < requests.size(); ++i) {  // The first frame is the handshake.
    const auto request = decode_request(requests[i]);
    if (!request) continue;
    if (i < replies.size()) decode_reply(replies[i], *request);
    for (const DecodedWrite& write : request->writes) {
      require(write.version_offset + sizeof(int32_t) <= requests[i].size(), "a version lies outside its request");
      require(!passes || write.op != zk::Op::kCreate || (write.ephemeral && write.sequential),
              "the doorkeeper allowed a node that is not ephemeral and sequential");
    }
  }
}

void check_greetings(const std::string& received) {
  constexpr TimeUs kTimeout = 60 * kSecond;
  require(!check_is_zookeeper(fuzz::server_with(received), kTimeout).empty() || received.starts_with('\0'),
          "a text reply was accepted as a handshake");
  std::ignore = check_zookeeper_version(fuzz::server_with(received));
  close_session(fuzz::server_with(received), {}, kTimeout);
}

void check_guard(const std::string& sent, const std::string& received) {
  ZookeeperGuard guard({});
  guard.serve(fuzz::socket_with(sent), fuzz::server_with(received));
  require(!guard.footprint().sessions.contains(0), "the guard recorded session 0, the owner of all persistent znodes");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string input(reinterpret_cast<const char*>(data), size);
  const size_t separator = input.find("<<<<");
  std::string sent = input.substr(0, separator);
  const std::string received = separator == std::string::npos ? "" : input.substr(separator + 4);
  for (const Protocol protocol : {Protocol::kZookeeper, Protocol::kRedis}) {
    PacketDecoder decoder(protocol, "/root");
    feed_in_halves(decoder, Direction::kForth, sent);
    feed_in_halves(decoder, Direction::kBack, received);
  }
  check_requests(sent, received);
  check_greetings(received);
  check_guard(sent, received);
  PingCounter().feed(sent);
  forget_address(sent);
  return 0;
}
