// Work that takes many frames. The window shows its progress and stays usable, and Esc cancels it.
#pragma once

#include <memory>
#include <string>

namespace lockstep::gui {

class LongTask {
 public:
  virtual ~LongTask() = default;
  /// Does at most a few milliseconds of the work. False once nothing is left.
  virtual bool advance() = 0;
  /// The notice that is shown meanwhile.
  virtual std::string progress() = 0;
  /// Shows the result. A canceled task is destroyed without this.
  virtual void finish() = 0;
};

struct RunningTask {
  std::shared_ptr<LongTask> task;  ///< null if there is none
};

namespace cmd {
/// Replaces the running task. Opening another document cancels it too.
struct StartLongTask {
  std::shared_ptr<LongTask> task;
};
struct CancelLongTask {};
}  // namespace cmd

}  // namespace lockstep::gui
