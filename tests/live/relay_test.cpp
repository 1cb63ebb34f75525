#include "live/system/relay.h"

#include <chrono>
#include <string>

#include "live/system/one_thread_asio.h"
#include "support/catch.h"

namespace lockstep::live {

TEST_CASE("a relay tries every address of its upstream") {
  using asio::ip::tcp;
  asio::io_context io;
  if (Relay(io, {.host = "::1"}).port() == 0) {
    WARN("this machine has no IPv6 loopback address");
    return;
  }
  // An empty host name resolves to both loopback addresses, whatever the hosts file says.
  const auto addresses = tcp::resolver(io).resolve("", "0");
  REQUIRE(addresses.size() == 2);
  const tcp::acceptor server(io, std::next(addresses.begin())->endpoint());
  const tcp::endpoint first(addresses.begin()->endpoint().address(), server.local_endpoint().port());
  tcp::acceptor silent(io);
  tcp::socket backlog(io);

  SECTION("the first one refuses") {}
  SECTION("the first one does not answer") {
    silent = tcp::acceptor(io, first);
    silent.listen(0);
    backlog.connect(first);  // Linux drops further connection attempts.
  }

  int connections = 0;
  const Relay relay(io, {.upstream = {"", first.port()}, .on_connections = [&](int count) { connections = count; }});
  std::string why;
  const Descriptor client = connect_to({.port = relay.port()}, 20 * kSecond, why);
  while (connections == 0) REQUIRE(io.run_one_for(std::chrono::seconds(20)) > 0);
}

}  // namespace lockstep::live
