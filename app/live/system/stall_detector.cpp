#include "live/system/stall_detector.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "live/system/monotonic.h"

namespace lockstep::live {
namespace {

constexpr auto kStallProbeInterval = std::chrono::milliseconds(50);

/// On Linux, CLOCK_MONOTONIC stops while the machine is suspended.
TimeUs time_since_boot_us() {
#ifdef CLOCK_BOOTTIME
  return clock_us(CLOCK_BOOTTIME);
#else
  return monotonic_us();
#endif
}

}  // namespace

StallDetector::StallDetector() : measured_at_us_(time_since_boot_us()) {
  thread_ = std::thread([this] {
    std::unique_lock lock(mutex_);
    while (!wake_.wait_for(lock, kStallProbeInterval, [this] { return stopping_; })) measure();
  });
}

StallDetector::~StallDetector() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_one();
  thread_.join();
}

TimeUs StallDetector::longest_us() {
  const std::lock_guard lock(mutex_);
  measure();  // After a stall, the caller may run before the measuring thread does.
  return longest_gap_us_ >= kThreshold ? longest_gap_us_ : 0;
}

void StallDetector::measure() {
  const TimeUs now = time_since_boot_us();
  longest_gap_us_ = std::max(longest_gap_us_, now - std::exchange(measured_at_us_, now));
}

}  // namespace lockstep::live
