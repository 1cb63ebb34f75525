// The Windows parts of native_socket.h and descriptor_io.h.
#include <algorithm>
#include <array>

#include "live/system/windows/pumps.h"
#include "live/system/windows/quick_refusal.h"
#include "platform/windows/process_start.h"
// After windows.h.
#include <timeapi.h>

namespace lockstep::live {
namespace {

constexpr TimeUs kPairPatience = 10 * kSecond;

int as_descriptor(SOCKET socket) {
  if (socket == INVALID_SOCKET) return -1;
  u_long on = 1;
  ioctlsocket(socket, static_cast<LONG>(FIONBIO), &on);
  return static_cast<int>(socket);  // Handles have 32 significant bits.
}

uint16_t port_of(int socket, decltype(&getsockname) ask) {
  sockaddr_in address = {};
  int size = sizeof address;
  ask(static_cast<SOCKET>(socket), reinterpret_cast<sockaddr*>(&address), &size);
  return address.sin_addr.s_addr == htonl(INADDR_LOOPBACK) ? address.sin_port : 0;
}

}  // namespace

void native::start_sockets() {
  [[maybe_unused]] static const int kStarted = [] {
    timeBeginPeriod(1);  // Otherwise every timeout is rounded up to 16 ms.
    WSADATA data = {};
    return WSAStartup(MAKEWORD(2, 2), &data);
  }();
}

int native::open_socket(int family) {
  start_sockets();
  return as_descriptor(
      WSASocketW(family, SOCK_STREAM, 0, nullptr, 0, WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT));
}

int native::accept_socket(int listener) {
  return as_descriptor(accept(static_cast<SOCKET>(listener), nullptr, nullptr));
}

void native::prepare_to_connect(int socket, const sockaddr& peer) {
  refuse_quickly_on_loopback(static_cast<SOCKET>(socket), &peer);
}

void native::set_blocking(int socket) {
  u_long off = 0;
  ioctlsocket(static_cast<SOCKET>(socket), static_cast<LONG>(FIONBIO), &off);
}

void native::close_descriptor(int descriptor) { closesocket(static_cast<SOCKET>(descriptor)); }

int native::poll_descriptors(std::span<pollfd> descriptors, int timeout_ms) {
  const auto is_unused = [](const pollfd& one) { return one.fd == INVALID_SOCKET; };
  if (std::all_of(descriptors.begin(), descriptors.end(), is_unused)) {
    Sleep(static_cast<DWORD>(timeout_ms));
    return 0;
  }
  const int count = WSAPoll(descriptors.data(), static_cast<ULONG>(descriptors.size()), timeout_ms);
  for (pollfd& one : descriptors) {
    if (is_unused(one)) one.revents = 0;
  }
  return count;
}

ptrdiff_t native::receive_some(int descriptor, std::span<char> buffer) {
  return recv(static_cast<SOCKET>(descriptor), buffer.data(), static_cast<int>(buffer.size()), 0);
}

ptrdiff_t native::send_some(int socket, std::span<const char> bytes) {
  return send(static_cast<SOCKET>(socket), bytes.data(), static_cast<int>(bytes.size()), 0);
}

int native::last_error() { return WSAGetLastError(); }

bool native::is_pending(int error) { return error == WSAEWOULDBLOCK || error == WSAEINTR || error == WSAEINPROGRESS; }

/// In the words of the C library, which the message catalogs translate.
std::string native::error_text(int error) {
  switch (error) {
    case WSAECONNREFUSED: return "Connection refused";
    case WSAECONNRESET:
    case WSAECONNABORTED: return "Connection reset by peer";
    case WSAETIMEDOUT: return "Connection timed out";
    case WSAENETUNREACH: return "Network is unreachable";
    case WSAEHOSTUNREACH: return "No route to host";
    case WSAEACCES: return "Permission denied";
    case WSAHOST_NOT_FOUND: return "Name or service not known";
    case WSATRY_AGAIN: return "Temporary failure in name resolution";
    default: return "Windows Sockets error " + std::to_string(error);
  }
}

std::string native::lookup_error_text(int error) { return error_text(error); }

bool ran_out_of_descriptors() { return WSAGetLastError() == WSAEMFILE || WSAGetLastError() == WSAENOBUFS; }

bool peer_has_closed(int socket) {
  pollfd end = {static_cast<SOCKET>(socket), POLLIN, 0};
  if (native::poll_descriptors({&end, 1}, 0) <= 0) return false;
  char byte = 0;
  return (end.revents & (POLLHUP | POLLERR)) != 0 || recv(end.fd, &byte, 1, MSG_PEEK) <= 0;
}

int standard_input() {
  static const int kInput = [] {
    std::string why;
    Pipe pipe = open_pipe(why);
    pump_to_socket(platform::duplicate_handle(GetStdHandle(STD_INPUT_HANDLE)),
                   std::make_shared<Descriptor>(std::move(pipe.write_end)));
    return pipe.read_end.release();
  }();
  return kInput;
}

/// The ends are a TCP connection on loopback, so they work in both directions.
Pipe open_pipe(std::string& why) {
  Address address;
  const Descriptor listener = listen_on_free_port(address.port);
  Descriptor writer = connect_to(address, kPairPatience, why);
  while (writer.ok() && wait_readable(listener.get(), kPairPatience)) {
    Descriptor reader = accept_connection(listener.get());
    if (!reader.ok()) break;
    if (port_of(reader.get(), getpeername) != port_of(writer.get(), getsockname)) continue;  // Another program's.
    send_without_delay(reader.get());
    send_without_delay(writer.get());
    return {std::move(reader), std::move(writer)};
  }
  if (writer.ok()) why = native::error_text(WSAETIMEDOUT);
  return {};
}

WakeEvent::WakeEvent() {
  std::string why;
  ends_ = open_pipe(why);
}

void WakeEvent::notify() const { send_all(ends_.write_end.get(), "!"); }

bool WakeEvent::clear() const {
  std::array<char, 256> bytes = {};
  bool notified = false;
  while (receive_now(descriptor(), bytes) > 0) notified = true;
  return notified;
}

}  // namespace lockstep::live
