// The log of the run on screen, which free play and Details share.
#pragma once

#include <cstdint>
#include <memory>

#include "gui/model/document.h"
#include "storyboard/run_log.h"

namespace lockstep::gui {

/// As many events as a frame may simulate or judge without showing progress: about a quarter of a second.
constexpr int64_t kLongRunEvents = 30'000;

/// Each branch needs a new log, which is read from its first event.
class ShownLog {
 public:
  /// Starts a new log if the document shows another run or branch. It reads nothing yet.
  void follow(Document& document);
  /// Reads the next few events. False if none were left.
  bool read_part(Document& document);
  /// Reads all that is left, however long that takes.
  const std::shared_ptr<storyboard::RunLog>& read_all(Document& document);

  /// Whether a new log of a long run has yet to reach its end. Its picture and timeline are not drawn meanwhile.
  bool is_behind() const { return is_behind_; }
  /// Requires is_behind().
  int64_t percent_read() const { return 100 * log_->events() / log_->run().size(); }

 private:
  std::shared_ptr<storyboard::RunLog> log_;
  uint64_t past_ = 0;  // Document::past() for `log_`
  bool is_behind_ = false;
};

}  // namespace lockstep::gui
