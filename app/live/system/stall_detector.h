// Notices when this whole process stops running: a suspended laptop, a paused virtual machine, heavy swapping.
#pragma once

#include <condition_variable>
#include <mutex>
#include <thread>

#include "recipes/zookeeper.h"

namespace lockstep::live {

/// Measures how late an otherwise idle thread wakes up. Schedulers favor such a thread, so CPU load delays it far less
/// than the threshold. Slow work in other threads and paused child processes do not delay it.
class StallDetector {
 public:
  static constexpr TimeUs kThreshold = 2 * kSecond;

  StallDetector();
  ~StallDetector();
  StallDetector(const StallDetector&) = delete;
  StallDetector& operator=(const StallDetector&) = delete;
  StallDetector(StallDetector&&) = delete;
  StallDetector& operator=(StallDetector&&) = delete;

  /// The longest stall so far, or 0 if none has reached the threshold.
  TimeUs longest_us();

 private:
  void measure();

  std::mutex mutex_;
  std::condition_variable wake_;
  bool stopping_ = false;
  TimeUs measured_at_us_;
  TimeUs longest_gap_us_ = 0;
  std::thread thread_;
};

}  // namespace lockstep::live
