// Stops the main thread of other processes for a while, as a scheduler can. Their other threads keep running.
#pragma once

#include <vector>

namespace lockstep::live {

/// On Linux it uses ptrace, and does nothing if that is forbidden. The thread that creates it must also destroy it.
class MainThreadHold {
 public:
  /// `processes` must descend from this process.
  explicit MainThreadHold(const std::vector<int>& processes);
  ~MainThreadHold();
  MainThreadHold(const MainThreadHold&) = delete;
  MainThreadHold& operator=(const MainThreadHold&) = delete;

  /// False if no thread could be stopped.
  bool is_holding() const { return !held_.empty(); }

 private:
  struct Held {
    int thread = 0;
    int signal = 0;  // Arrived while the thread was being stopped, and is delivered when it continues.
  };
  std::vector<Held> held_;
};

}  // namespace lockstep::live
