// Windows retries a refused connection for two seconds. This header is also compiled into ZooKeeper's C client.
#pragma once

#include <winsock2.h>
#include <ws2tcpip.h>
// After winsock2.h.
#include <mstcpip.h>

/// Call before connect(). Packets on loopback are not lost, so the first refusal is final.
static inline void refuse_quickly_on_loopback(SOCKET socket, const struct sockaddr* peer) {
  TCP_INITIAL_RTO_PARAMETERS no_retries = {TCP_INITIAL_RTO_UNSPECIFIED_RTT, TCP_INITIAL_RTO_NO_SYN_RETRANSMISSIONS};
  DWORD bytes = 0;
  if ((peer->sa_family == AF_INET && ((const struct sockaddr_in*)peer)->sin_addr.s_net == 127) ||
      (peer->sa_family == AF_INET6 && IN6_IS_ADDR_LOOPBACK(&((const struct sockaddr_in6*)peer)->sin6_addr))) {
    // NOLINTNEXTLINE(modernize-use-nullptr): this is also C.
    WSAIoctl(socket, SIO_TCP_INITIAL_RTO, &no_retries, sizeof no_retries, NULL, 0, &bytes, NULL, NULL);
  }
}
