// The simulator's workload for bench_web.py, compiled natively and for the browser, which has no CPU clock.
#include <chrono>
#include <cstdio>

#include "bench/queues.h"
#include "play/history.h"

/// Eight clients queue for one lock, and the trace is kept.
extern "C" double events_per_second() {
  constexpr int64_t kEvents = 300'000;
  lockstep::play::History history(lockstep::bench::endless_queue(8));
  const auto begin = std::chrono::steady_clock::now();
  while (history.trace().size() < kEvents && history.step()) continue;
  const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - begin;
  return static_cast<double>(history.trace().size()) / elapsed.count();
}

int main() { std::printf("%f\n", events_per_second()); }
