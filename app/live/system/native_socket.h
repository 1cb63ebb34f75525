// The differences between Winsock and POSIX sockets. For this folder, and for libraries that expose sockets.
#pragma once

#ifdef _WIN32
#include <winsock2.h>
#include <ws2tcpip.h>
#else
#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#endif

#include <cerrno>
#include <cstdint>
#include <span>
#include <string>

namespace lockstep::live::native {

using Socket = decltype(pollfd::fd);

#ifdef _WIN32
constexpr int kTimedOut = WSAETIMEDOUT;
#else
constexpr int kTimedOut = ETIMEDOUT;
#endif

inline timeval to_timeval(int64_t microseconds) {
  constexpr int64_t kPerSecond = 1'000'000;
  return {static_cast<decltype(timeval::tv_sec)>(microseconds / kPerSecond),
          static_cast<decltype(timeval::tv_usec)>(microseconds % kPerSecond)};
}

/// Must precede any other use of sockets.
void start_sockets();

/// These two return a non-blocking socket that children do not inherit, or -1.
int open_socket(int family);
int accept_socket(int listener);
/// Call before connect(). Windows retries a refused connection for two seconds; this turns that off for loopback.
void prepare_to_connect(int socket, const sockaddr& peer);
void set_blocking(int socket);
void close_descriptor(int descriptor);

int poll_descriptors(std::span<pollfd> descriptors, int timeout_ms);

/// These two never wait. They return the number of bytes, or -1 with last_error().
ptrdiff_t receive_some(int descriptor, std::span<char> buffer);
ptrdiff_t send_some(int socket, std::span<const char> bytes);

int last_error();
/// Whether the call was interrupted, would have waited, or is still in progress.
bool is_pending(int error);
std::string error_text(int error);
/// For a result of getaddrinfo().
std::string lookup_error_text(int error);

}  // namespace lockstep::live::native
