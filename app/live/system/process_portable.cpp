// The parts of process.h that are the same on every system.
#include <utility>

#include "live/system/monotonic.h"
#include "live/system/process.h"
#include "live/system/sockets.h"
#include "platform/path_search.h"
#include "platform/system.h"

namespace lockstep::live {

Process::~Process() {
  close_channel();
  signal(kSignalKill);
  while (wait() != ProcessChange::kEnded) continue;
}

Process::Process(Process&& other) noexcept { *this = std::move(other); }

Process& Process::operator=(Process&& other) noexcept {
  std::swap(pid_, other.pid_);
  std::swap(channel_, other.channel_);
  std::swap(ending_, other.ending_);
  std::swap(left_children_, other.left_children_);
  std::swap(native_, other.native_);
  return *this;
}

void Process::close_channel() { const Descriptor closed(std::exchange(channel_, -1)); }

bool Process::wait_at_most(TimeUs patience_us) {
  const TimeUs until = monotonic_us() + patience_us;
  while (poll() != ProcessChange::kEnded) {
    if (monotonic_us() >= until) return false;
    sleep_us(2 * kMillisecond);
  }
  return true;
}

void Process::stop(TimeUs grace_us) {
  signal(SIGTERM);
  signal(kSignalContinue);  // A stopped process handles no other signal.
  if (!wait_at_most(grace_us)) {
    signal(kSignalKill);
    while (wait() != ProcessChange::kEnded) continue;
  }
  close_channel();
}

std::string program_file(const std::string& path) {
  return platform::kIsWindows && !platform::can_execute(path) ? path + ".exe" : path;
}

std::string program_on_path(const std::string& name) { return platform::find_on_path(name); }

std::string own_program() { return platform::program_path(); }

}  // namespace lockstep::live
