#include "classroom/background_sync.h"

#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include "platform/disk.h"

namespace lockstep::classroom {

BackgroundSync::BackgroundSync(std::string path) : path_(std::move(path)), thread_([this] { run(); }) {}

BackgroundSync::~BackgroundSync() {
  {
    const std::lock_guard lock(mutex_);
    is_ending_ = true;
  }
  changed_.notify_one();
  thread_.join();
}

int BackgroundSync::request() {
  const std::lock_guard lock(mutex_);
  if (!std::exchange(is_requested_, true)) changed_.notify_one();
  return error_;
}

void BackgroundSync::run() {
  // A class writes many times a second, and its ZooKeeper server needs the same disk.
  constexpr auto kPause = std::chrono::milliseconds(500);
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path_, ignored)) return;
  // This makes a new file's name last. It fails for a folder that cannot be listed, where the file is still usable.
  static_cast<void>(scenario::sync_to_disk(std::filesystem::canonical(path_, ignored).parent_path().string()));
  std::unique_lock lock(mutex_);
  for (;;) {
    changed_.wait(lock, [this] { return is_requested_ || is_ending_; });
    if (!std::exchange(is_requested_, false)) return;
    lock.unlock();
    const int error = scenario::sync_to_disk(path_);
    lock.lock();
    if (error != 0) error_ = error;
    changed_.wait_for(lock, kPause, [this] { return is_ending_; });
  }
}

}  // namespace lockstep::classroom
