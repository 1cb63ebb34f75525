// The ZooKeeper guard against a mock server with malformed replies.
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "live/system/monotonic.h"
#include "live/zookeeper/zookeeper_guard.h"
#include "live/zookeeper/zookeeper_request.h"
#include "support/catch.h"

namespace lockstep::live {
namespace {

size_t sessions_after_handshake(const std::string& reply) {
  constexpr TimeUs kTimeout = 60 * kSecond;
  const auto transfer = [](const Descriptor& from, const Descriptor& to, const std::string& packet) {
    const std::string bytes = encode_buffer(packet);
    REQUIRE(write(from.get(), bytes.data(), bytes.size()) == std::ssize(bytes));
    REQUIRE(wait_for(to.get(), POLLIN, monotonic_us() + kTimeout));
  };
  Address address;
  const Descriptor listener = listen_on_free_port(address.port);
  const ZookeeperGuard guard({address});
  std::string why;
  const Descriptor client = connect_to(guard.addresses().front(), kTimeout, why);
  REQUIRE(client.ok());
  const Descriptor server(accept(listener.get(), nullptr, nullptr));
  transfer(client, server, "connect");
  transfer(server, client, reply);
  return guard.footprint().sessions.size();
}

}  // namespace

TEST_CASE("the guard records no session from a malformed handshake") {
  const std::string start = encode_int(0) + encode_int(6000) + encode_int(0);  // ends in the middle of the session id
  CHECK(sessions_after_handshake(start + encode_int(7) + encode_buffer("password")) == 1);
  CHECK(sessions_after_handshake(start + encode_int(0) + encode_buffer("password")) == 0);
  CHECK(sessions_after_handshake(start) == 0);
}

}  // namespace lockstep::live
