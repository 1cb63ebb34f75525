// What a server on this machine needs to know about the system.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace lockstep::live {

/// IPv4, in the host's byte order.
struct InterfaceAddress {
  uint32_t address = 0;
  uint32_t mask = 0;
};

/// An adapter with several addresses is listed once for each.
struct NetworkAdapter {
  InterfaceAddress ipv4;
  std::string name;          ///< such as "wlan0" or "Wi-Fi"
  bool has_gateway = false;  ///< the adapters of WSL, Docker and virtual machines usually have none
};
std::vector<NetworkAdapter> network_adapters();

inline std::vector<InterfaceAddress> interface_addresses() {
  std::vector<InterfaceAddress> all;
  for (const NetworkAdapter& adapter : network_adapters()) all.push_back(adapter.ipv4);
  return all;
}

/// Lets this process have `wanted` open descriptors, as far as the system allows.
void raise_descriptor_limit(uint32_t wanted);

/// Gives a listening socket the longest backlog that the system allows.
bool maximize_backlog(int listener);

}  // namespace lockstep::live
