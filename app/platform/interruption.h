// Ending early: what lies half-written when somebody presses Ctrl-C is taken away first.
#pragma once

#include <functional>
#include <string>

namespace lockstep {

/// While it lives, SIGINT, SIGTERM and SIGHUP remove the file `path` before they end the program as they
/// always do. One at a time.
class RemovedOnInterruption {
 public:
  explicit RemovedOnInterruption(const std::string& path);
  ~RemovedOnInterruption();
  RemovedOnInterruption(const RemovedOnInterruption&) = delete;
  RemovedOnInterruption& operator=(const RemovedOnInterruption&) = delete;
};

/// The calling thread no longer receives SIGINT, SIGTERM or SIGHUP, so that a thread that waits for them does.
void leave_signals_to_other_threads();

/// A signal that was kept until nothing was left ends us now, as it would have at once.
[[noreturn]] void end_by(int signal);

/// Calls `work` with a function that reports whether SIGINT, SIGTERM or SIGHUP has arrived. The signal ends the program
/// only after `work` has cleaned up and returned, or when it arrives a second time.
int run_until_interrupted(const std::function<int(std::function<bool()>)>& work);

}  // namespace lockstep
