// The one clock that orders what happens on one machine: CLOCK_MONOTONIC, the same in every process.
#pragma once

#include <time.h>

#include <chrono>
#include <thread>

#include "recipes/zookeeper.h"

namespace lockstep::live {

inline TimeUs clock_us(clockid_t clock) {
  timespec now = {};
  clock_gettime(clock, &now);
  return static_cast<TimeUs>(now.tv_sec) * kSecond + now.tv_nsec / 1000;
}

inline TimeUs monotonic_us() { return clock_us(CLOCK_MONOTONIC); }

inline TimeUs wall_clock_us() { return clock_us(CLOCK_REALTIME); }

inline void sleep_us(TimeUs duration_us) { std::this_thread::sleep_for(std::chrono::microseconds(duration_us)); }

/// What to add to a wall clock's time to get CLOCK_MONOTONIC's, as of now.
inline TimeUs monotonic_minus_wall_us() {
  // In this order, a delay between the two readings makes a converted time late, and never earlier than its cause.
  const TimeUs wall = wall_clock_us();
  return monotonic_us() - wall;
}

}  // namespace lockstep::live
