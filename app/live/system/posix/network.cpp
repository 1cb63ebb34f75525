#include "live/system/network.h"

#include <ifaddrs.h>
#include <sys/resource.h>

#include <algorithm>
#include <fstream>
#include <set>
#include <sstream>

#include "live/system/native_socket.h"

namespace lockstep::live {
namespace {

std::set<std::string> adapters_with_default_route() {
  std::set<std::string> names;
  std::ifstream routes("/proc/net/route");
  for (std::string line; std::getline(routes, line);) {
    std::string name;
    std::string destination;
    std::string gateway;
    std::istringstream(line) >> name >> destination >> gateway;
    if (destination == "00000000" && gateway != "00000000") names.insert(name);
  }
  return names;
}

}  // namespace

std::vector<NetworkAdapter> network_adapters() {
  const auto number_of = [](const sockaddr* address) {
    return ntohl(reinterpret_cast<const sockaddr_in*>(address)->sin_addr.s_addr);
  };
  const std::set<std::string> routed = adapters_with_default_route();
  std::vector<NetworkAdapter> all;
  ifaddrs* first = nullptr;
  if (getifaddrs(&first) != 0) return all;
  for (const ifaddrs* one = first; one != nullptr; one = one->ifa_next) {
    if (!one->ifa_addr || one->ifa_addr->sa_family != AF_INET || !one->ifa_netmask) continue;
    all.push_back(
        {{number_of(one->ifa_addr), number_of(one->ifa_netmask)}, one->ifa_name, routed.contains(one->ifa_name)});
  }
  freeifaddrs(first);
  return all;
}

void raise_descriptor_limit(uint32_t wanted) {
  rlimit limit = {};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= wanted) return;
  limit.rlim_cur = std::min(rlim_t{wanted}, limit.rlim_max);
  setrlimit(RLIMIT_NOFILE, &limit);
}

bool maximize_backlog(int listener) { return listen(listener, SOMAXCONN) == 0; }

}  // namespace lockstep::live
