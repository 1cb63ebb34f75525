#include "live/system/network.h"

#include "live/system/native_socket.h"
#include "platform/windows/win32.h"
// After winsock2.h.
#include <iphlpapi.h>

namespace lockstep::live {

std::vector<NetworkAdapter> network_adapters() {
  constexpr ULONG kFlags =
      GAA_FLAG_INCLUDE_GATEWAYS | GAA_FLAG_SKIP_ANYCAST | GAA_FLAG_SKIP_MULTICAST | GAA_FLAG_SKIP_DNS_SERVER;
  std::vector<IP_ADAPTER_ADDRESSES> buffer;
  ULONG bytes = 0;
  ULONG result = ERROR_BUFFER_OVERFLOW;
  while (result == ERROR_BUFFER_OVERFLOW) {
    buffer.resize(bytes / sizeof(IP_ADAPTER_ADDRESSES) + 1);
    bytes = static_cast<ULONG>(buffer.size() * sizeof(IP_ADAPTER_ADDRESSES));
    result = GetAdaptersAddresses(AF_INET, kFlags, nullptr, buffer.data(), &bytes);
  }
  std::vector<NetworkAdapter> all;
  if (result != NO_ERROR) return all;
  for (const IP_ADAPTER_ADDRESSES* adapter = buffer.data(); adapter != nullptr; adapter = adapter->Next) {
    if (adapter->OperStatus != IfOperStatusUp) continue;
    for (const auto* one = adapter->FirstUnicastAddress; one != nullptr; one = one->Next) {
      ULONG mask = 0;
      ConvertLengthToIpv4Mask(one->OnLinkPrefixLength, &mask);
      const auto* address = reinterpret_cast<const sockaddr_in*>(one->Address.lpSockaddr);
      all.push_back({{ntohl(address->sin_addr.s_addr), ntohl(mask)},
                     platform::to_utf8(adapter->FriendlyName),
                     adapter->FirstGatewayAddress != nullptr});
    }
  }
  return all;
}

void raise_descriptor_limit(uint32_t) {}

/// A second listen() changes nothing on Windows, so the build sets the backlog of httplib instead.
bool maximize_backlog(int) { return true; }

}  // namespace lockstep::live
