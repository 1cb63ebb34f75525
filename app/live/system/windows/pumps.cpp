#include "live/system/windows/pumps.h"

#include <array>
#include <thread>

#include "platform/windows/process_start.h"

namespace lockstep::live {
namespace {

constexpr DWORD kPumpBytes = 16384;

}  // namespace

platform::Handle pump_to_socket(platform::Handle source, SharedSocket socket) {
  platform::Handle done(CreateEventW(nullptr, TRUE, FALSE, nullptr));
  std::thread([source = std::move(source), socket = std::move(socket), event = platform::duplicate_handle(done.get())] {
    std::array<char, kPumpBytes> bytes = {};
    // An empty write to a pipe gives an empty read. For a file, that is the end.
    const bool is_pipe = GetFileType(source.get()) == FILE_TYPE_PIPE;
    for (DWORD count = 0; ReadFile(source.get(), bytes.data(), kPumpBytes, &count, nullptr) != FALSE;) {
      if ((count == 0 && !is_pipe) || !send_all(socket->get(), {bytes.data(), count}, kNoTimeout)) break;
    }
    shutdown(static_cast<SOCKET>(socket->get()), SD_SEND);
    SetEvent(event.get());
  }).detach();
  return done;
}

void pump_from_socket(SharedSocket socket, platform::Handle target) {
  std::thread([socket = std::move(socket), target = std::move(target)] {
    std::array<char, kPumpBytes> bytes = {};
    // Goes on after a failed write: closing a socket with unread data would discard the other direction's data too.
    while (wait_readable(socket->get(), kNoTimeout)) {
      const ptrdiff_t count = receive_now(socket->get(), bytes);
      if (count == 0) break;
      DWORD written = 0;
      if (count > 0) WriteFile(target.get(), bytes.data(), static_cast<DWORD>(count), &written, nullptr);
    }
  }).detach();
}

}  // namespace lockstep::live
