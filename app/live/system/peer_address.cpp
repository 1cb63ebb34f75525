#include "live/system/peer_address.h"

#include <array>
#include <string>

#include "live/system/native_socket.h"

namespace lockstep::live {

std::optional<Address> peer_address(int socket) {
  sockaddr_storage storage = {};
  auto* peer = reinterpret_cast<sockaddr*>(&storage);
  socklen_t size = sizeof storage;
  std::array<char, NI_MAXHOST> host = {};
  std::array<char, NI_MAXSERV> port = {};
  if (getpeername(static_cast<native::Socket>(socket), peer, &size) != 0 ||
      getnameinfo(peer, size, host.data(), NI_MAXHOST, port.data(), NI_MAXSERV, NI_NUMERICHOST | NI_NUMERICSERV) != 0) {
    return std::nullopt;
  }
  return Address{host.data(), static_cast<uint16_t>(std::stoi(port.data()))};
}

}  // namespace lockstep::live
