#include "fake_peer.h"

#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <utility>

#include "recipes/bug.h"

namespace lockstep::fuzz {
namespace {

live::Descriptor& next_server() {
  static live::Descriptor server;
  return server;
}

}  // namespace

live::Descriptor socket_with(const std::string& bytes) {
  std::array<int, 2> ends = {};
  require(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()) == 0, "cannot create a socket pair");
  const live::Descriptor writer(ends[1]);
  require(write(writer.get(), bytes.data(), bytes.size()) >= 0, "cannot fill the socket");
  return live::Descriptor(ends[0]);
}

live::Address server_with(const std::string& bytes) {
  next_server() = socket_with(bytes);
  return {};
}

int fake_connect(int socket, const sockaddr* address, socklen_t size) asm("__wrap_connect");
int fake_connect(int socket, const sockaddr* /*address*/, socklen_t /*size*/) {
  const live::Descriptor server = std::move(next_server());
  errno = ECONNREFUSED;
  return server.ok() && dup2(server.get(), socket) >= 0 ? 0 : -1;
}

ssize_t fake_send(int socket, const void* bytes, size_t size, int flags) asm("__wrap_send");
ssize_t fake_send(int /*socket*/, const void* /*bytes*/, size_t size, int /*flags*/) {
  return static_cast<ssize_t>(size);
}

}  // namespace lockstep::fuzz
