#include "classroom/phone_addresses.h"

#include <algorithm>

#include "live/system/network.h"
#include "live/system/one_thread_asio.h"

namespace lockstep::live {

std::vector<PhoneAddress> phone_addresses() {
  std::vector<NetworkAdapter> adapters = network_adapters();
  std::stable_partition(adapters.begin(), adapters.end(), [](const NetworkAdapter& one) { return one.has_gateway; });
  std::vector<PhoneAddress> all;
  for (const NetworkAdapter& adapter : adapters) {
    const asio::ip::address_v4 address(adapter.ipv4.address);
    if (!address.is_loopback()) all.push_back({address.to_string(), adapter.name});
  }
  return all;
}

}  // namespace lockstep::live
