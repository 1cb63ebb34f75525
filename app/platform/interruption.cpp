#include "platform/interruption.h"

#include <signal.h>
#include <unistd.h>

#include <atomic>
#include <climits>
#include <cstdlib>
#include <cstring>

namespace lockstep {
namespace {

constexpr int kSignals[] = {SIGINT, SIGTERM, SIGHUP};

// A signal handler reaches nothing but what has a fixed place.
char half_written[PATH_MAX];

void remove_and_end(int signal) {
  unlink(half_written);
  raise(signal);  // The handler was for once: now it ends the program.
}

}  // namespace

RemovedOnInterruption::RemovedOnInterruption(const std::string& path) {
  if (path.size() >= sizeof half_written) return;  // No file has such a name.
  std::memcpy(half_written, path.c_str(), path.size() + 1);
  for (const int number : kSignals) {
    struct sigaction before = {};
    sigaction(number, nullptr, &before);
    if (before.sa_handler != SIG_DFL) continue;  // As `nohup` does: it is not to end us.
    struct sigaction removing = {};
    removing.sa_handler = remove_and_end;
    removing.sa_flags = static_cast<int>(SA_RESETHAND);
    sigaction(number, &removing, nullptr);
  }
}

RemovedOnInterruption::~RemovedOnInterruption() {
  for (const int number : kSignals) {
    struct sigaction now = {};
    sigaction(number, nullptr, &now);
    if (now.sa_handler == remove_and_end) signal(number, SIG_DFL);
  }
  half_written[0] = '\0';
}

void leave_signals_to_other_threads() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int number : kSignals) sigaddset(&signals, number);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
}

void end_by(int number) {
  signal(number, SIG_DFL);
  raise(number);
  std::exit(128 + number);  // Only if it does not end us after all.
}

int run_until_interrupted(const std::function<int(std::function<bool()>)>& work) {
  static std::atomic<int> received = 0;
  struct sigaction action = {};
  action.sa_handler = [](int number) { received = number; };
  action.sa_flags = static_cast<int>(SA_RESETHAND | SA_RESTART);
  for (const int number : kSignals) {
    struct sigaction previous = {};
    sigaction(number, nullptr, &previous);
    if (previous.sa_handler != SIG_IGN) sigaction(number, &action, nullptr);  // Respect nohup.
  }
  const int code = work([] { return received != 0; });
  if (received != 0) end_by(received);
  return code;
}

}  // namespace lockstep
