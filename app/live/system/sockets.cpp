#include "live/system/sockets.h"

#include <utility>

#include "live/system/descriptor_io.h"
#include "live/system/monotonic.h"
#include "live/system/native_socket.h"
#include "platform/system.h"
#include "recipes/fields.h"

namespace lockstep::live {
namespace {

Descriptor connect_one(const addrinfo& info, TimeUs until, int& error) {
  Descriptor made(native::open_socket(info.ai_family));
  const auto socket = static_cast<native::Socket>(made.get());
  if (made.ok()) native::prepare_to_connect(made.get(), *info.ai_addr);
  if (!made.ok() || connect(socket, info.ai_addr, static_cast<socklen_t>(info.ai_addrlen)) != 0) {
    error = native::last_error();
    if (!made.ok() || !native::is_pending(error)) return Descriptor();
    if (!wait_for(made.get(), kWritable, until)) {
      error = native::kTimedOut;
      return Descriptor();
    }
    socklen_t size = sizeof error;
    getsockopt(socket, SOL_SOCKET, SO_ERROR, reinterpret_cast<char*>(&error), &size);
    if (error != 0) return Descriptor();
  }
  return made;
}

}  // namespace

bool wait_for(int descriptor, short events, TimeUs until) {
  while (true) {
    const TimeUs left = until - monotonic_us();
    if (left <= 0) return false;
    Polled waiting = {descriptor, events};
    if (wait_any({&waiting, 1}, left)) return true;
  }
}

std::string to_text(const Address& address) {
  const bool v6 = address.host.find(':') != std::string::npos;
  return (v6 ? "[" + address.host + "]" : address.host) + ":" + std::to_string(address.port);
}

Descriptor::~Descriptor() {
  if (ok()) native::close_descriptor(number_);
}

Descriptor& Descriptor::operator=(Descriptor&& other) noexcept {
  std::swap(number_, other.number_);
  return *this;
}

int Descriptor::release() { return std::exchange(number_, -1); }

Descriptor connect_to(const Address& address, TimeUs patience_us, std::string& why) {
  const TimeUs until = monotonic_us() + patience_us;
  native::start_sockets();
  addrinfo hints = {};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const int failed = getaddrinfo(address.host.c_str(), std::to_string(address.port).c_str(), &hints, &found);
  if (failed != 0) {
    why = native::lookup_error_text(failed);
    return Descriptor();
  }
  Descriptor connected;
  int error = 0;
  int untried = 0;
  for (const addrinfo* info = found; info; info = info->ai_next) ++untried;
  for (const addrinfo* info = found; info && !connected.ok(); info = info->ai_next, --untried) {
    // An address that does not answer must leave time for the others.
    const TimeUs now = monotonic_us();
    connected = connect_one(*info, now + (until - now) / untried, error);
  }
  freeaddrinfo(found);
  if (!connected.ok()) why = native::error_text(error);
  return connected;
}

namespace {

/// Port 0: whichever the system gives; `port` then tells.
Descriptor bind_to(uint16_t& port) {
  Descriptor bound(native::open_socket(AF_INET));
  const auto socket = static_cast<native::Socket>(bound.get());
  sockaddr_in here = {};
  here.sin_family = AF_INET;
  here.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  here.sin_port = htons(port);
  socklen_t size = sizeof here;
  if (bind(socket, reinterpret_cast<sockaddr*>(&here), size) != 0 ||
      getsockname(socket, reinterpret_cast<sockaddr*>(&here), &size) != 0) {
    return Descriptor();
  }
  port = ntohs(here.sin_port);
  return bound;
}

// Linux gives outgoing connections ports from 32768 on, unless told otherwise.
constexpr uint64_t kLowestPort = 10000;
constexpr uint64_t kPortsEnd = 32768;
constexpr int kPortAttempts = 1000;

}  // namespace

Descriptor listen_on_free_port(uint16_t& port) {
  Descriptor listening = bind_to(port = 0);
  if (!listening.ok() || listen(static_cast<native::Socket>(listening.get()), 128) != 0) return Descriptor();
  native::set_blocking(listening.get());
  return listening;
}

ReservedPorts reserve_ports(int count) {
  ReservedPorts ports;
  uint64_t drawn = mix64(static_cast<uint64_t>(monotonic_us()) ^ (static_cast<uint64_t>(platform::process_id()) << 32));
  for (int i = 0; i < kPortAttempts && std::ssize(ports.numbers) < count; ++i) {
    drawn = mix64(drawn);
    // The server must bind the port itself, so each even port is reserved by holding the next odd one.
    auto port = static_cast<uint16_t>((kLowestPort + drawn % (kPortsEnd - kLowestPort)) / 2 * 2);
    auto next = static_cast<uint16_t>(port + 1);
    Descriptor guard = bind_to(next);
    if (!guard.ok() || !bind_to(port).ok()) continue;
    ports.guards.push_back(std::move(guard));
    ports.numbers.push_back(port);
  }
  ports.numbers.resize(static_cast<size_t>(count));  // Zeros if too many files are open.
  return ports;
}

}  // namespace lockstep::live
