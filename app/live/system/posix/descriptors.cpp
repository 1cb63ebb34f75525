// The POSIX parts of native_socket.h and descriptor_io.h.
#include <fcntl.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <array>
#include <cstring>

#include "live/system/descriptor_io.h"
#include "live/system/native_socket.h"

namespace lockstep::live {

void native::start_sockets() {}

int native::open_socket(int family) { return socket(family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0); }

int native::accept_socket(int listener) { return accept4(listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK); }

void native::prepare_to_connect(int /*socket*/, const sockaddr& /*peer*/) {}

void native::set_blocking(int socket) { fcntl(socket, F_SETFL, fcntl(socket, F_GETFL) & ~O_NONBLOCK); }

void native::close_descriptor(int descriptor) { close(descriptor); }

int native::poll_descriptors(std::span<pollfd> descriptors, int timeout_ms) {
  return poll(descriptors.data(), descriptors.size(), timeout_ms);
}

ptrdiff_t native::receive_some(int descriptor, std::span<char> buffer) {
  const ssize_t count = recv(descriptor, buffer.data(), buffer.size(), MSG_DONTWAIT);
  if (count >= 0 || errno != ENOTSOCK) return count;
  if (wait_readable(descriptor, 0)) return read(descriptor, buffer.data(), buffer.size());
  errno = EAGAIN;
  return -1;
}

ptrdiff_t native::send_some(int socket, std::span<const char> bytes) {
  return send(socket, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
}

int native::last_error() { return errno; }

bool native::is_pending(int error) { return error == EAGAIN || error == EINTR || error == EINPROGRESS; }

std::string native::error_text(int error) { return std::strerror(error); }

std::string native::lookup_error_text(int error) { return gai_strerror(error); }

bool ran_out_of_descriptors() { return errno == EMFILE; }

bool peer_has_closed(int socket) {
  pollfd end = {socket, POLLRDHUP, 0};
  return poll(&end, 1, 0) > 0;
}

int standard_input() { return STDIN_FILENO; }

Pipe open_pipe(std::string& why) {
  std::array<int, 2> ends = {-1, -1};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) why = std::strerror(errno);
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

WakeEvent::WakeEvent() : ends_{.read_end = Descriptor(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK))} {}

void WakeEvent::notify() const { eventfd_write(descriptor(), 1); }

bool WakeEvent::clear() const {
  eventfd_t count = 0;
  return eventfd_read(descriptor(), &count) == 0;
}

}  // namespace lockstep::live
