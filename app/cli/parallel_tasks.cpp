#include "cli/parallel_tasks.h"

#include <algorithm>
#include <atomic>
#include <thread>
#include <utility>
#include <vector>

#include "cli/progress_line.h"
#include "explore/worker.h"

namespace lockstep {
namespace {

/// Each thread needs its own fonts and runs in memory, and beyond this number the longest task decides the time.
constexpr size_t kTaskThreadsMax = 8;

void run_in_parallel(size_t count, const base::IndexedTask& task, ProgressLine& progress) {
  if (count == 0) return;
  std::atomic<size_t> next = 0;
  std::atomic<int64_t> done = 0;
  const auto take_tasks = [&] {
    for (size_t index = next++; index < count; index = next++) {
      task(index);
      progress.set_share(++done, static_cast<int64_t>(count));
    }
  };
  const size_t cores = std::max(1U, std::thread::hardware_concurrency());
  std::vector<explore::Worker> workers(std::min({cores, kTaskThreadsMax, count}) - 1);
  for (explore::Worker& worker : workers) worker.start(take_tasks);
  take_tasks();
  for (explore::Worker& worker : workers) worker.wait();
}

}  // namespace

base::TaskRunner parallel_runner(std::string activity) {
  return [activity = std::move(activity)](size_t count, const base::IndexedTask& task) {
    ProgressLine progress(activity);
    run_in_parallel(count, task, progress);
  };
}

}  // namespace lockstep
