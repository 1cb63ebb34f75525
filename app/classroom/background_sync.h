// Syncs a growing file to disk without delaying its writer.
#pragma once

#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>

namespace lockstep::classroom {

/// Owns a thread that syncs one file soon after each request. Does nothing for a pipe or a device.
class BackgroundSync {
 public:
  /// The file must exist.
  explicit BackgroundSync(std::string path);
  /// Waits until the last request is done.
  ~BackgroundSync();
  BackgroundSync(const BackgroundSync&) = delete;
  BackgroundSync& operator=(const BackgroundSync&) = delete;

  /// Call after each flush. Returns the errno of an earlier sync that has failed, or 0.
  [[nodiscard]] int request();

 private:
  void run();

  const std::string path_;
  std::mutex mutex_;  // of the members below
  std::condition_variable changed_;
  bool is_requested_ = false;
  bool is_ending_ = false;
  int error_ = 0;
  std::thread thread_;  // last, because it uses the others
};

}  // namespace lockstep::classroom
